/** Reads points as a teacher types them, such as "1.5", "1,5" or "−2". Returns undefined for any other text. */
export function parsePoints(text: string): number | undefined {
  const plain = text.trim().replace(/^[−–]/, '-').replace(',', '.')
  // With three decimals, "1,000" would silently be one point.
  return /^[+-]?(?:\d{1,6}(?:\.\d{0,2})?|\.\d{1,2})$/.test(plain) ? Number(plain) : undefined
}
