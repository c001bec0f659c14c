// @ts-check
// Clears the column of each source location that a panic can report. The file and the line say enough, and a thousand
// columns do not compress.

import { readFileSync, writeFileSync } from 'node:fs';

import { Reader, sectionOf } from './wasm.mjs';

const DATA_SECTION = 11;
/** A location is four words: the address and the length of its file's name, the line and the column. */
const [WORD, LOCATION] = [4, 16];
const SUFFIX = '.rs\0';

/** @param {string} file a WebAssembly module whose data segments are all active */
export function clearPanicColumns(file) {
  const module = readFileSync(file);
  const reader = new Reader(sectionOf(module, DATA_SECTION).content);
  const segments = Array.from({ length: reader.number() }, () => {
    // A segment starts with its kind and the expression `i32.const ADDRESS end`.
    const [, , address] = Array.from({ length: 4 }, () => reader.number());
    return { address: address ?? 0, bytes: reader.sized() };
  });
  const memory = Buffer.alloc(Math.max(...segments.map(it => it.address + it.bytes.length)) + LOCATION);
  for (const { address, bytes } of segments) bytes.copy(memory, address);
  for (let at = 0; at + LOCATION <= memory.length; at += WORD) {
    const [name, length] = [memory.readUInt32LE(at), memory.readUInt32LE(at + WORD)];
    const path = length < 200 ? memory.toString('latin1', name, name + length + 1) : '';
    if (path.endsWith(SUFFIX) && /^[\w./+-]+\0$/.test(path)) memory.writeUInt32LE(0, at + LOCATION - WORD);
  }
  for (const { address, bytes } of segments) memory.copy(bytes, 0, address);
  writeFileSync(file, module);
}
