/** The milestone labels of release c050a76. Stored key steps contain them, so they must never change. */
export const LEGACY_DHT_MILESTONE_LABELS = {
  failNodes: (count: number) => `${count.toLocaleString('en')} nodes fail`,
}
