/** The figure's toggles, each of which shows or hides a part of the figure. */
export const QUORUM_TOGGLES = [
  { name: 'sets', label: 'Quorums', on: true },
  { name: 'overlap', label: 'Overlap of the quorums', on: true },
  { name: 'outside', label: 'Replicas outside the write quorum', on: false },
  { name: 'messages', label: 'Messages in flight', on: true },
  { name: 'ways', label: 'Past messages', on: true },
  { name: 'acks', label: 'Received acknowledgments', on: false },
  { name: 'latency', label: 'Latency of replies', on: false },
  { name: 'cap', label: 'CAP verdicts of reads', on: false },
  { name: 'status', label: 'Status of replicas', on: true },
  { name: 'versions', label: 'Timestamps and vector clocks', on: true },
  { name: 'timestamps', label: 'Timestamps in every run', on: false },
  { name: 'results', label: 'Results of operations', on: true },
  { name: 'captions', label: 'Captions', on: true },
  { name: 'trees', label: 'Merkle trees', on: true },
  { name: 'others', label: 'Nodes without this key', on: false },
] as const

export type QuorumToggles = Readonly<Record<(typeof QUORUM_TOGGLES)[number]['name'], boolean>>

export const DEFAULT_QUORUM_TOGGLES = Object.fromEntries(
  QUORUM_TOGGLES.map(({ name, on }) => [name, on]),
) as QuorumToggles

/** Only the screen with the sliders has these toggles, so the figure's menu does not list them. */
export const TRADEOFFS_TOGGLE = { name: 'tradeoffs', label: 'Questions and map beside the sliders', on: true } as const
export const CART_TOGGLE = {
  name: 'cart',
  label: 'Names of the shopping cart example, with the sliders',
  on: false,
} as const
