import { InvalidArgumentError } from 'commander';

/** Returns a parser for a numeric flag. `expected` completes the message "Expected …". */
export function numberFlag(expected: string, isValid: (number: number) => boolean): (text: string) => number {
  return (text) => {
    const number = Number(text);
    if (text.trim() !== '' && isValid(number)) return number;
    throw new InvalidArgumentError(`Expected ${expected}.`);
  };
}

export function isIntegerBetween(min: number, max: number): (number: number) => boolean {
  return (number) => Number.isInteger(number) && number >= min && number <= max;
}
