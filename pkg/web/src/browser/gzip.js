// Decompresses gzip (RFC 1951 and 1952), also in Safari before 16.4 and Firefox before 113, which have no
// DecompressionStream. The fallback reads files as Go writes them: one member, with no optional header fields.

const damaged = () => new TypeError("the compressed file is damaged");

/** The order in which a block lists the lengths of the codes for its code lengths. */
const lengthOrder = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];

/**
 * Returns the Huffman code with these lengths. The next bits of the input are an index
 * into the table, and an entry is 16 times the symbol plus the length of its code.
 * @param {number[]} lengths
 */
const tableOf = (lengths) => {
  const longest = Math.max(1, ...lengths),
    table = new Uint16Array(1 << longest);
  for (let length = 1, code = 0; length <= longest; length++, code *= 2) {
    for (let symbol = 0; symbol < lengths.length; symbol++) {
      if (lengths[symbol] !== length) continue;
      let reversed = 0;
      for (let bit = 0; bit < length; bit++) reversed = (reversed << 1) | ((code >> bit) & 1);
      for (let i = reversed; i < table.length; i += 1 << length) table[i] = symbol * 16 + length;
      code++;
    }
  }
  return table;
};

class Bits {
  position = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  /** Returns at least the next 16 bits. */
  peek() {
    const { bytes, position } = this,
      i = position >>> 3;
    if (i + 2 >= bytes.length) throw damaged(); // the trailer follows the last block
    return (bytes[i] | (bytes[i + 1] << 8) | (bytes[i + 2] << 16)) >> (position & 7);
  }

  /** @param {number} count */
  read(count) {
    const value = this.peek() & ((1 << count) - 1);
    this.position += count;
    return value;
  }

  /** @param {Uint16Array} table */
  symbol(table) {
    const entry = table[this.peek() & (table.length - 1)];
    if (entry === 0) throw damaged();
    this.position += entry & 15;
    return entry >> 4;
  }
}

const fixedCodes = () => [tableOf(Array(288).fill(8).fill(9, 144, 256).fill(7, 256, 280)), tableOf(Array(30).fill(5))];

/** Reads a block's codes for literals and lengths, and for distances. @param {Bits} bits */
const dynamicCodes = (bits) => {
  const literals = bits.read(5) + 257,
    distances = bits.read(5) + 1,
    codeLengths = Array(19).fill(0);
  for (const symbol of lengthOrder.slice(0, bits.read(4) + 4)) codeLengths[symbol] = bits.read(3);
  const table = tableOf(codeLengths),
    /** @type {number[]} */
    lengths = [];
  while (lengths.length < literals + distances) {
    const symbol = bits.symbol(table);
    if (symbol < 16) lengths.push(symbol);
    else if (symbol === 16) lengths.push(...Array(3 + bits.read(2)).fill(lengths.at(-1) ?? 0));
    else lengths.push(...Array(symbol === 17 ? 3 + bits.read(3) : 11 + bits.read(7)).fill(0));
  }
  return [tableOf(lengths.slice(0, literals)), tableOf(lengths.slice(literals))];
};

/**
 * Reads the rest of a length or a distance. The number of extra bits grows by one with each group of symbols.
 * @type {(bits: Bits, symbol: number, group: number) => number}
 */
const extended = (bits, symbol, group) => {
  const extra = Math.floor(symbol / group) - 1;
  return extra < 1 ? symbol : ((group + (symbol % group)) << extra) + bits.read(extra);
};

/** Decodes a block into out, from the index at on, and returns the next index. @type {(bits: Bits, out: Uint8Array, at: number) => number} */
const inflateBlock = (bits, out, at) => {
  const type = bits.read(2);
  if (type === 3) throw damaged();
  if (type === 0) {
    bits.position += -bits.position & 7;
    const length = bits.read(16);
    bits.read(16); // its complement
    for (let i = 0; i < length; i++) out[at++] = bits.read(8);
    return at;
  }
  const [literals, distances] = type === 1 ? fixedCodes() : dynamicCodes(bits);
  for (let symbol; (symbol = bits.symbol(literals)) !== 256;) {
    if (symbol < 256) {
      out[at++] = symbol;
      continue;
    }
    const end = at + (symbol === 285 ? 258 : 3 + extended(bits, symbol - 257, 4)),
      distance = 1 + extended(bits, bits.symbol(distances), 2);
    for (; at < end; at++) out[at] = out[at - distance];
  }
  return at;
};

/** @param {Uint8Array} bytes */
const crc32 = (bytes) => {
  const table = Int32Array.from({ length: 256 }, (_, value) => {
    for (let bit = 0; bit < 8; bit++) value = (value >>> 1) ^ (value & 1 ? 0xedb88320 : 0);
    return value;
  });
  let sum = -1;
  for (let i = 0; i < bytes.length; i++) sum = table[(sum ^ bytes[i]) & 255] ^ (sum >>> 8);
  return ~sum;
};

/** Returns the content of a gzip file, or throws if the file is damaged. @param {Uint8Array} file */
export const gunzip = (file) => {
  const view = new DataView(file.buffer, file.byteOffset, file.length);
  if (file.length < 20 || view.getUint32(0) !== 0x1f8b0800) throw damaged();
  const size = view.getUint32(file.length - 4, true);
  if (size > 1032 * file.length) throw damaged(); // the format cannot compress more
  const bits = new Bits(file.subarray(10)),
    out = new Uint8Array(size);
  let at = 0;
  for (let isLast = 0; !isLast;) {
    isLast = bits.read(1);
    at = inflateBlock(bits, out, at);
  }
  if (at !== size || crc32(out) !== view.getInt32(file.length - 8, true)) throw damaged();
  return out;
};

/** Returns a stream that decompresses gzip. @returns {ReadableWritablePair<Uint8Array, Uint8Array<ArrayBuffer>>} */
export const decompressor = () => {
  // eslint-disable-next-line browsers/supported -- the fallback follows
  if (typeof DecompressionStream === "function") return new DecompressionStream("gzip");
  /** @type {Uint8Array<ArrayBuffer>[]} */
  const chunks = [];
  return new TransformStream({
    transform: (chunk) => void chunks.push(chunk),
    flush: async (out) => out.enqueue(gunzip(new Uint8Array(await new Blob(chunks).arrayBuffer()))),
  });
};
