/** The milestone labels of release c050a76. Stored key steps contain them, so they must never change. */
export const DHT_RELEASED_LABELS = {
  failNodes: (count: number) => `${count.toLocaleString('en')} nodes fail`,
}
