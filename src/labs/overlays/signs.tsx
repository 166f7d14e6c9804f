import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { Sign } from '../lab.ts'
import { diamondPath } from './drawing/curves.ts'
import { digitBoxes } from './drawing/digitBoxes.ts'
import { DigitRow } from './figure/DigitRow.tsx'
import styles from './figure/figure.module.css'
import { Hops } from './figure/Hops.tsx'

const digits = (marks: 'prefix' | 'difference', digitBits: number, id: DhtId, key: DhtId) => (
  <DigitRow
    x={3}
    y={16}
    boxes={digitBoxes(id, key, { bits: 3 * digitBits, digitBits }, 3)}
    pitch={20}
    height={22}
    marks={marks}
  />
)

/** The legend entries for all three kinds of figure: zones, ring and tree. */
export const overlaySigns: readonly Sign[] = [
  {
    drawing: [styles.neighbours, styles.given, styles.vacant].map((look, i) => (
      <rect key={i} className={look} x={2 + 21 * i} y={5} width={18} height={22} />
    )),
    name: 'Zones',
    meaning:
      'A gray zone belongs to a neighbor. A dashed zone will be given to a joining node. A hatched zone has no live owner.',
  },
  {
    drawing: <Hops hops={[{ number: 2, path: 'M3 16H60', at: { x: 28, y: 16 } }]} />,
    name: 'Numbered arrows',
    meaning: 'The hops that the request has taken so far.',
  },
  {
    drawing: digits('prefix', 2, 23, 20),
    name: 'Digits',
    meaning: 'The highlighted digits are the prefix that the ID shares with the key.',
  },
  {
    drawing: (
      <>
        <rect className={styles.evenArc} x={2} y={9} width={60} height={14} />
        <rect className={styles.leafArc} x={14} y={14} width={36} height={4} />
      </>
    ),
    name: 'Ring',
    meaning: 'Each shade marks the IDs with the same first digit. The dark line is the range of the leaf set.',
  },
  {
    drawing: digits('difference', 1, 7, 4),
    name: 'Bits',
    meaning:
      'The bits of an ID that differ from the key are drawn filled. Together they form a binary number: the XOR distance.',
  },
  {
    drawing: (
      <>
        <path className={styles.stored} d={diamondPath({ x: 18, y: 16 }, 8)} />
        <path className={styles.pointer} d={diamondPath({ x: 46, y: 16 }, 7)} />
      </>
    ),
    name: 'Diamonds',
    meaning:
      'A filled diamond marks a key or a node that stores it. A hollow diamond marks a node with a pointer to the key.',
  },
]
