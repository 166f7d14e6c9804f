import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { TONES } from '../../scene/graphics/tones.ts'
import type { LegendEntry } from '../lab.ts'
import { IdDigitRow, OVERLAY_PAINTS, OverlayHopArrows } from './components/overlayMarks.tsx'
import { svgDiamondPath } from './layout/curves.ts'
import { compareIdDigitsWithKey } from './layout/digitBoxes.ts'

const drawDigits = (marks: 'prefix' | 'difference', digitBits: number, id: DhtId, key: DhtId) => (
  <IdDigitRow
    x={3}
    y={16}
    boxes={compareIdDigitsWithKey(id, key, { bits: 3 * digitBits, digitBits }, 3)}
    pitch={20}
    height={22}
    marks={marks}
  />
)

/** The legend entries for all three kinds of figure: zones, ring and tree. */
export const overlayLegend: readonly LegendEntry[] = [
  {
    drawing: [OVERLAY_PAINTS.neighbors, OVERLAY_PAINTS.given, OVERLAY_PAINTS.vacant].map((look, i) => (
      <rect key={i} {...look} x={2 + 21 * i} y={5} width={18} height={22} />
    )),
    name: 'Zones',
    meaning:
      'A gray zone belongs to a neighbor. A dashed zone will be given to a joining node. A hatched zone has no live owner.',
  },
  {
    drawing: <OverlayHopArrows hops={[{ number: 2, path: 'M3 16H60', at: { x: 28, y: 16 } }]} />,
    name: 'Numbered arrows',
    meaning: 'The hops that the request has taken so far.',
  },
  {
    drawing: drawDigits('prefix', 2, 23, 20),
    name: 'Digits',
    meaning: 'The highlighted digits are the prefix that the ID shares with the key.',
  },
  {
    drawing: (
      <>
        <rect fill="var(--band-a)" x={2} y={9} width={60} height={14} />
        <rect fill={TONES.plain.line} x={14} y={14} width={36} height={4} />
      </>
    ),
    name: 'Ring',
    meaning: 'Each shade marks the IDs with the same first digit. The dark line is the range of the leaf set.',
  },
  {
    drawing: drawDigits('difference', 1, 7, 4),
    name: 'Bits',
    meaning:
      'The bits of an ID that differ from the key are drawn filled. Together they form a binary number: the XOR distance.',
  },
  {
    drawing: (
      <>
        <path {...OVERLAY_PAINTS.stored} d={svgDiamondPath({ x: 18, y: 16 }, 8)} />
        <path {...OVERLAY_PAINTS.pointer} d={svgDiamondPath({ x: 46, y: 16 }, 7)} />
      </>
    ),
    name: 'Diamonds',
    meaning:
      'A filled diamond marks a key or a node that stores it. A hollow diamond marks a node with a pointer to the key.',
  },
]
