// @ts-check
// What trace validation needs besides the core: decompression, decoding, and its options as header fields.

/** @typedef {AsyncIterable<Uint8Array>} Chunks */
/** @typedef {Record<string, string | number | boolean | string[] | Record<string, string[]> | undefined>} Options */

/** The flags that take a value and have the name of their option. */
const VALUED = ['acceptors', 'phase1', 'phase2', 'protocol'];

/**
 * Returns a file's text as UTF-8, whether it is compressed with gzip, in UTF-16, or both.
 *
 * @param {Chunks} chunks
 * @returns {AsyncGenerator<Uint8Array>}
 */
export async function* decoded(chunks) {
  let [start, all] = await peek(chunks);
  if (start[0] === 0x1f && start[1] === 0x8b) [start, all] = await peek(gunzipped(all));
  // Without a byte order mark, the zero half of an ASCII character gives UTF-16 away.
  const isLittle = (start[0] === 0xff && start[1] === 0xfe) || (start[0] > 0 && start[1] === 0);
  const isBig = (start[0] === 0xfe && start[1] === 0xff) || (start[0] === 0 && start[1] > 0);
  if (!isLittle && !isBig) return yield* all;
  const [decoder, encoder] = [new TextDecoder(isLittle ? 'utf-16le' : 'utf-16be'), new TextEncoder()];
  for await (const chunk of all) yield encoder.encode(decoder.decode(chunk, { stream: true }));
}

/**
 * Returns the first two bytes, and all chunks.
 *
 * @param {Chunks} chunks
 * @returns {Promise<[number[], Chunks]>}
 */
async function peek(chunks) {
  const rest = chunks[Symbol.asyncIterator]();
  /** @type {Uint8Array[]} */
  const seen = [];
  /** @type {number[]} */
  const start = [];
  while (start.length < 2) {
    const { done, value } = await rest.next();
    if (done) break;
    seen.push(value);
    start.push(...value.subarray(0, 2));
  }
  const all = async function* () {
    yield* seen;
    yield* { [Symbol.asyncIterator]: () => rest };
  };
  return [start, all()];
}

/**
 * @param {Chunks} chunks
 * @returns {AsyncGenerator<Uint8Array>}
 */
async function* gunzipped(chunks) {
  if (typeof DecompressionStream !== 'function') {
    throw new Error('this browser cannot read gzip files: decompress the trace first');
  }
  const source = chunks[Symbol.asyncIterator]();
  const compressed = new ReadableStream({
    async pull(controller) {
      const { done, value } = await source.next();
      if (done) controller.close();
      else controller.enqueue(value);
    },
  });
  const reader = compressed.pipeThrough(new DecompressionStream('gzip')).getReader();
  for (;;) {
    const { done, value } = await reader.read().catch(cause => {
      throw new Error('the gzip file is damaged, cut off, or several files joined into one', { cause });
    });
    if (done) return;
    yield value;
  }
}

/**
 * Returns the header fields that options set, each with its text.
 *
 * @param {Options} options
 * @returns {[string, string][]}
 */
export function headerFields(options) {
  /** @type {Options} */
  const all = { ...options, clock: options.sharedClock ? 'shared' : undefined };
  const given = [...VALUED, 'variants', 'complete', 'strict', 'clock'].filter(field => all[field] !== undefined);
  return given.map(field => [field, typeof all[field] === 'string' ? all[field] : JSON.stringify(all[field])]);
}

/**
 * Reads the flags of `paxos conform` as options.
 *
 * @param {string} text
 * @returns {Options}
 */
export function readFlags(text) {
  /** @type {Record<string, string[]>} */
  const map = Object.create(null);
  /** @type {string[]} */
  const variants = [];
  /** @type {Options} */
  const options = { map };
  // Phones turn two hyphens into a dash.
  for (const flag of text.split(/(?:^|\s)(?:--|—|–)/).filter(part => part.trim())) {
    const [, name, quoted] = /^([^\s=]*)[\s=]*(.*)$/s.exec(flag.trim()) ?? [];
    const value = quoted.replace(/^["']|["']$/g, '');
    if (name === 'map') {
      for (const [ours, ...theirs] of value.split(',').map(pair => pair.trim().split('='))) {
        (map[ours] ??= []).push(theirs.join('='));
      }
    } else if (name === 'variant') {
      variants.push(...value.split(','));
      options.variants = variants;
    } else if (VALUED.includes(name)) {
      options[name] = value;
    } else if (['complete', 'partial', 'strict', 'shared-clock'].includes(name) && !value) {
      options[name === 'shared-clock' ? 'sharedClock' : name] = true;
    } else {
      throw new Error(`unknown option "${flag.trim()}"`);
    }
  }
  return options;
}
