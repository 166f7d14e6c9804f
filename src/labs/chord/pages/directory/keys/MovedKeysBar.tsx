const WIDTH = 120
const HEIGHT = 10

/** Draws a fraction as a bar, with a tick at the expected value. The text beside the bar gives the same numbers. */
export function MovedKeysBar({ share, expected }: { share: number; expected: number }) {
  return (
    <svg width={WIDTH} height={HEIGHT + 8} aria-hidden="true">
      <rect y={4} width={WIDTH} height={HEIGHT} fill="var(--sunken)" />
      <rect y={4} width={WIDTH * share} height={HEIGHT} fill="var(--chg)" />
      <rect x={WIDTH * expected - 1} width={2} height={HEIGHT + 8} fill="var(--ink)" />
    </svg>
  )
}
