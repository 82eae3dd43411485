import { describe, expect, it } from 'vitest';
import { redactDecoderError, redactServerText } from './redact.ts';

const credentials = { username: 'app-user', password: 'hunter2-secret' };

describe('what a peer said', () => {
  it.each<[string, string]>([
    ['ERR no such thing', 'ERR no such thing'],
    ['ERR hunter2-secret? hunter2-secret!', 'ERR ***? ***!'],
    ['ERR app-user may not', 'ERR *** may not'],
    ['ERR \u001b[2Jgone\r', 'ERR ?[2Jgone?'],
    [`ERR ${'x'.repeat(500)}`, `ERR ${'x'.repeat(196)}...`],
  ])('%j is told as %j', (text, told) => expect(redactServerText(text, credentials)).toBe(told));

  it.each([{}, { password: '' }, { username: undefined, password: undefined }])(
    'is told as it is where there is nothing to hide (%o)',
    (none) => expect(redactServerText('ERR no', none)).toBe('ERR no'),
  );
});

describe('what the decoder said', () => {
  it.each<[string, string]>([
    ['unknown RESP type: "HTTP/1.1 400 Ba"...', 'unknown RESP type: "HTTP/1.1 400 Ba"...'],
    ['unknown RESP type: "hunter2-secret\\r"...', 'unknown RESP type'],
    ['unknown RESP type: "xxxxxxxxxxxxhunt"...', 'unknown RESP type'],
    ['a reply arrived with no command pending', 'a reply arrived with no command pending'],
  ])('%s is told as %s', (text, told) => expect(redactDecoderError(text, credentials)).toBe(told));

  it('is told as it is where a password is short and does not come', () => {
    expect(redactDecoderError('not a length: "x"', { password: 'abc' })).toBe('not a length: "x"');
    expect(redactDecoderError('not a length: "abc"', { password: 'abc' })).toBe('not a length');
  });
});
