// @ts-check
// Reads and writes the sections of a WebAssembly module.

const HEADER_LENGTH = 8;

/** Reads a module's bytes in order. */
export class Reader {
  /** @param {Buffer} bytes */
  constructor(bytes, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  /** Reads an unsigned LEB128 number. */
  number() {
    for (let value = 0, shift = 0; ; shift += 7) {
      const byte = this.bytes.readUInt8(this.at++);
      value |= (byte & 127) << shift;
      if (byte < 128) return value;
    }
  }

  /** Reads a length, and then that many bytes. */
  sized() {
    const size = this.number();
    this.at += size;
    return this.bytes.subarray(this.at - size, this.at);
  }
}

/**
 * Returns the content of the section with this id, and the bytes before its length and after its end.
 * @type {(module: Buffer, id: number) => { before: Buffer, content: Buffer, after: Buffer }}
 */
export function sectionOf(module, id) {
  const reader = new Reader(module, HEADER_LENGTH);
  while (reader.number() !== id) reader.sized();
  return { before: module.subarray(0, reader.at), content: reader.sized(), after: module.subarray(reader.at) };
}

/** @type {(value: number) => number[]} */
export const leb128 = value => (value < 128 ? [value] : [(value & 127) | 128, ...leb128(value >>> 7)]);
/** @type {(bytes: number[] | Buffer) => number[]} */
export const withSize = bytes => [...leb128(bytes.length), ...bytes];
/** @type {(text: string) => number[]} */
export const encodeName = text => withSize(Buffer.from(text));
