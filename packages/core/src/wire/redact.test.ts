import { describe, expect, it } from 'vitest';
import { redactDecoderError, redactServerText } from './redact.ts';

const credentials = { username: 'app-user', password: 'hunter2-secret' };

describe('redactServerText()', () => {
  it.each<[string, string]>([
    ['ERR no such thing', 'ERR no such thing'],
    ['ERR hunter2-secret? hunter2-secret!', 'ERR ***? ***!'],
    ['ERR app-user may not', 'ERR *** may not'],
    ['ERR \u001b[2Jgone\r', 'ERR ?[2Jgone?'],
    [`ERR ${'x'.repeat(500)}`, `ERR ${'x'.repeat(196)}...`],
  ])('turns %j into %j', (text, reported) => expect(redactServerText(text, credentials)).toBe(reported));

  it.each([{}, { password: '' }, { username: undefined, password: undefined }])(
    'leaves the text unchanged if there is nothing to hide (%o)',
    (none) => expect(redactServerText('ERR no', none)).toBe('ERR no'),
  );
});

describe('redactDecoderError()', () => {
  it.each<[string, string]>([
    ['unknown RESP type: "HTTP/1.1 400 Ba"...', 'unknown RESP type: "HTTP/1.1 400 Ba"...'],
    ['unknown RESP type: "hunter2-secret\\r"...', 'unknown RESP type'],
    ['unknown RESP type: "xxxxxxxxxxxxhunt"...', 'unknown RESP type'],
    ['a reply arrived with no command pending', 'a reply arrived with no command pending'],
  ])('turns %s into %s', (text, reported) => expect(redactDecoderError(text, credentials)).toBe(reported));

  it('leaves the text unchanged if a short password does not occur in it', () => {
    expect(redactDecoderError('not a length: "x"', { password: 'abc' })).toBe('not a length: "x"');
    expect(redactDecoderError('not a length: "abc"', { password: 'abc' })).toBe('not a length');
  });
});
