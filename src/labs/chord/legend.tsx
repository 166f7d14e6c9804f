import { FigureArrow } from '../../ui/marks/FigureArrow.tsx'
import type { LegendEntry } from '../lab.ts'

/** The legend entries for the Chord figure. */
export const chordLegend: readonly LegendEntry[] = [
  {
    drawing: (
      <>
        <FigureArrow path="M3 9L56 9" tone="strong" />
        <FigureArrow path="M3 23L56 23" line="dashed" head="open" />
      </>
    ),
    name: 'Arrows',
    meaning: 'A solid arrow points to a node’s successor, a dashed arrow to its predecessor.',
  },
  {
    drawing: <FigureArrow path="M4 26Q30 6 56 14" width={1.75} />,
    name: 'Lines across the ring',
    meaning:
      'Thin lines are the fingers of the node whose finger table is shown. Bold blue lines are the hops of a lookup.',
  },
  {
    drawing: <path d="M4 20Q30 6 56 20M56 12v16" fill="none" stroke="var(--msg)" strokeWidth="3" />,
    name: 'Arc with a tick',
    meaning:
      'Half the distance to the key’s predecessor. A hop with correct fingers covers it. The arc is dashed if the hop does not.',
  },
  {
    drawing: (
      <>
        <path d="M4 16h52" stroke="var(--chg-line)" strokeWidth="10" opacity="0.6" />
        <path d="M30 5v22" stroke="var(--ink)" strokeWidth="2.5" />
      </>
    ),
    name: 'Amber band',
    meaning: 'A range that has a new owner. A tick marks the start of a changed finger.',
  },
  {
    drawing: <path d="M6 28L44 2A46 46 0 0 1 52 28z" fill="var(--msg-tint)" stroke="var(--msg)" />,
    name: 'Shaded sector',
    meaning: 'The interval that a node tests in this step. A dashed edge is not part of the interval.',
  },
  {
    drawing: (
      <>
        <path d="M4 24Q30 8 58 18" fill="none" stroke="var(--msg)" strokeWidth="1.75" />
        <circle cx="30" cy="15" r="9" fill="var(--paper)" stroke="var(--msg)" strokeWidth="1.6" />
        <text x="30" y="19.5" fontSize="12" textAnchor="middle" fill="var(--msg-ink)">
          2
        </text>
      </>
    ),
    name: 'Numbers',
    meaning:
      'The numbers count the hops of two lookups. The solid path uses fingers, and the dashed path uses only successors.',
  },
  {
    drawing: (
      <>
        <path d="M18 8l8 8-8 8-8-8z" fill="var(--key)" />
        <path d="M46 8l8 8-8 8-8-8z" fill="var(--paper)" stroke="var(--key)" strokeWidth="1.6" />
      </>
    ),
    name: 'Diamonds',
    meaning:
      'Keys. A filled diamond is a key on its owner, and a hollow diamond is a replica or a key in flight. A red key is stored only on crashed nodes.',
  },
  {
    drawing: (
      <g fill="var(--paper)" stroke="var(--ink-3)" strokeWidth="1.5">
        <path d="M12 16H40" strokeWidth="1" strokeDasharray="1 3" />
        <path d="M12 6V26" />
        <circle cx="46" cy="16" r="10" />
      </g>
    ),
    name: 'Tick with a dotted line',
    meaning: 'The true position of a node that is drawn farther from a close neighbor.',
  },
]
