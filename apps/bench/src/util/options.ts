import { type Command, InvalidArgumentError, Option } from 'commander';

/** Parses the command line. Exits with 0 after `--help`, and with 2 on an invalid option. */
export function parseCommandLine(command: Command): Command {
  return command
    .allowExcessArguments(false)
    .configureHelp({ helpWidth: 80 })
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
    .parse();
}

/** Returns a parser for an integer option within a range. */
export function integerParser(min: number, max: number = Number.MAX_SAFE_INTEGER): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= min && value <= max) return value;
    throw new InvalidArgumentError(`Expected an integer from ${min} to ${max}.`);
  };
}

/**
 * An option that takes a comma-separated list. The parsed list is deduplicated and in the order of `names`.
 */
export function listOption(flags: string, description: string, names: readonly string[]): Option {
  return new Option(flags, `${description} (comma-separated): ${names.join(', ')}`).argParser(
    (text: string) => {
      const requested = text.split(',').map((name) => name.trim());
      const unknown = requested.find((name) => !names.includes(name));
      if (unknown === undefined) return names.filter((name) => requested.includes(name));
      throw new InvalidArgumentError(
        `Unknown value '${unknown}'. Expected one or more of ${names.join(', ')}.`,
      );
    },
  );
}
