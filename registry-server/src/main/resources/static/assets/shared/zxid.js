// Transaction ids: the epoch in the upper 32 bits, a counter in the lower ones.

/** Splits a zxid, given as a decimal 64-bit number, into the strings {hex, epoch, counter}. */
export function parseZxid(text) {
  const bits = BigInt.asUintN(64, BigInt(text));
  return {
    hex: '0x' + bits.toString(16),
    epoch: String(bits >> 32n),
    counter: String(bits & 0xffffffffn),
  };
}
