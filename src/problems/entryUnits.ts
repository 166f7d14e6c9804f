// The spellings of a unit that the grammar cannot handle, because it reads lowercase text with the unit after the number.

/** Matches a symbol of bits or bytes, such as "MB", "Mb", "KiB" and "Mbps". A lone letter counts only after a number. */
const DATA_UNIT = /((?<!\p{L})[kmgtp]i?b(?:p?s)?(?!\p{L})|(?<=(?:^|\d) ?)(?<!0x[\da-f]*)b(?:ps)?(?![\p{L}\d]))/giu
const CURRENCY_AND_AMOUNT = /(?<!\d ?|\p{L})(\p{Sc}) ?(\.?\d(?:[.,'’_ ]?\d)*)/gu

export const hasDataUnit = (text: string): boolean => text.search(DATA_UNIT) >= 0

/** Whether one symbol means bits and the other bytes. A lowercase "mb" fits both, because many people type no capitals. */
function confusesBitsAndBytes(typed: string, own: string): boolean {
  const isLowercaseWithPrefix = /^[kmgtp]i?b(?:p?s)?$/.test(typed)
  return !isLowercaseWithPrefix && typed.includes('B') !== own.includes('B')
}

/** Converts to lowercase, but keeps "Mb" apart from the part's unit "MB", and the reverse. */
export function toLowerCaseExceptOtherUnits(text: string, units: readonly string[] = []): string {
  const ownSymbols = units.flatMap((unit) => unit.match(DATA_UNIT) ?? [])
  const isOtherUnit = (symbol: string) => ownSymbols.some((own) => confusesBitsAndBytes(symbol, own))
  return text
    .split(DATA_UNIT)
    .map((piece, i) => (i % 2 === 1 && isOtherUnit(piece) ? piece.replace(/^b/, 'bit') : piece.toLowerCase()))
    .join('')
}

/** Turns "$4/h" into "4 $/h". A symbol that is the whole unit is removed, so that "2 × $2 = $4" is a calculation. */
export const normalizeCurrency = (text: string, units: readonly string[] = []): string =>
  text
    .replace(CURRENCY_AND_AMOUNT, (whole, symbol: string, amount: string) =>
      units.some((unit) => unit.startsWith(symbol)) ? `${amount} ${symbol}` : whole,
    )
    .replace(/(?<=\d) ?(\p{Sc})(?! ?\d|\p{L})/gu, (whole, symbol: string) => (units.includes(symbol) ? '' : whole))
