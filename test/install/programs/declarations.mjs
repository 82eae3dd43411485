// With only one entry point imported, a project can export the result of each function, and a spread of each of our
// option types, without an annotation. Each file has its own program, because another import could make a type nameable.
import { ok } from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import ts from 'typescript';

const options = {
  strict: true,
  declaration: true,
  skipLibCheck: true,
  module: ts.ModuleKind.NodeNext,
  lib: ['lib.esnext.d.ts'],
  types: ['node'],
};

const parsed = new Map();
const host = ts.createCompilerHost(options);
const { getSourceFile } = host;
host.getSourceFile = (path, ...rest) => {
  if (!parsed.has(path)) parsed.set(path, getSourceFile(path, ...rest));
  return parsed.get(path);
};

function compile(name, lines) {
  const path = resolve(name);
  writeFileSync(path, lines.join('\n'));
  parsed.delete(path);
  const program = ts.createProgram([path], options, host);
  return { program, file: program.getSourceFile(path) };
}

/** Calls a function with each number of arguments that one of its overloads requires. */
function callsOf(callee, signatures) {
  return signatures.flatMap((signature) => {
    const call = `${callee}(${Array(signature.minArgumentCount).fill('argument').join(', ')})`;
    return isOptions(signature.getReturnType()) ? [call, `({ ...${call} })`] : [call];
  });
}

/** Unlike clients and resolvers, options have no methods. */
function isOptions(type) {
  if (type.isUnion()) return type.types.every(isOptions);
  if (!(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))) return false;
  return type.getProperties().every(({ flags }) => !(flags & ts.SymbolFlags.Method));
}

function expressionsOf(checker, exported) {
  const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
  if (symbol.getJsDocTags().some(({ text }) => text?.[0].text.startsWith('Not public API'))) return [];
  const name = `library.${exported.name}`;
  if (!(symbol.flags & ts.SymbolFlags.Value)) {
    if (!/(Options?|Config|Extras)$/.test(name)) return [];
    const required = symbol.declarations[0].typeParameters?.filter((parameter) => !parameter.default) ?? [];
    const typeArguments = required.length > 0 ? `<${required.map(() => 'any').join()}>` : '';
    return [`({ ...(argument as ${name}${typeArguments}) })`];
  }
  if (exported.declarations.some(ts.isTypeOnlyExportDeclaration)) return [];
  const type = checker.getTypeOfSymbol(symbol);
  const staticMethods = [...(symbol.exports?.values() ?? [])].filter(
    ({ flags }) => flags & ts.SymbolFlags.Method,
  );
  return [
    ...callsOf(name, type.getCallSignatures()),
    ...staticMethods.flatMap((method) =>
      callsOf(`${name}.${method.name}`, checker.getTypeOfSymbol(method).getCallSignatures()),
    ),
  ];
}

function errorsOf(entry, name) {
  const head = [`import * as library from '${entry}';`, 'declare const argument: any;'];
  const imported = compile(name, head);
  const checker = imported.program.getTypeChecker();
  const library = checker.getSymbolAtLocation(imported.file.statements[0].moduleSpecifier);
  const expressions = checker.getExportsOfModule(library).flatMap((symbol) => expressionsOf(checker, symbol));
  ok(expressions.length > 0, `Found nothing to check in ${entry}.`);
  const lines = [...head, ...expressions.map((code, at) => `export const result${at} = () => ${code};`)];
  const { program, file } = compile(name, lines);
  return [...program.getSemanticDiagnostics(file), ...program.getDeclarationDiagnostics(file)].map(
    ({ start, messageText }) => {
      const { line } = file.getLineAndCharacterOfPosition(start);
      return `${entry} in ${name}: ${lines[line]} ${ts.flattenDiagnosticMessageText(messageText, ' ')}`;
    },
  );
}

const entries = JSON.parse(readFileSync('entries.json', 'utf8'));
const errors = entries
  .flatMap((entry) => ['app.cts', 'app.mts'].flatMap((name) => errorsOf(entry, name)))
  // A spread of ioredis' own `RedisOptions` has this error too.
  .filter((error) => !error.includes("name 'AddressFromResponse'"));
ok(errors.length === 0, errors.join('\n'));
