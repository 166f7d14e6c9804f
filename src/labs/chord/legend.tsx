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
]
