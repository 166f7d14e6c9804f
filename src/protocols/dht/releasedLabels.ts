/**
 * The milestone labels of an earlier release (commit c050a76). Saved scenarios identify their key steps by these texts,
 * so the texts must never change.
 */
export const LEGACY_DHT_MILESTONE_LABELS = { failNodes: (count: number) => `${count.toLocaleString('en')} nodes fail` }
