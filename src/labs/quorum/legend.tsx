import { paintLine, paintShape } from '../../scene/graphics/tones.ts'
import type { LegendEntry } from '../lab.ts'

/** The legend entries of the quorum lab. */
export const quorumLegend: readonly LegendEntry[] = [
  {
    drawing: (
      <>
        <rect x="2" y="1" width="40" height="23" rx="7" fill="var(--key-tint)" />
        <rect x="22" y="8" width="40" height="23" rx="7" fill="var(--msg-tint)" />
        <rect x="22" y="8" width="20" height="16" rx="6" fill="var(--overlap-tint)" stroke="var(--key)" />
      </>
    ),
    name: 'Quorums',
    meaning:
      'the write quorum extends down from the writer, the read quorum extends up from the reader, and their overlap has an outline',
  },
  {
    drawing: <circle cx="32" cy="16" r="13" fill="var(--key-ink)" />,
    name: 'Filled circle',
    meaning: 'a replica with the newest value',
  },
  {
    drawing: <circle cx="32" cy="16" r="12" {...paintLine('muted', 2)} strokeDasharray="2 3" />,
    name: 'Dotted circle',
    meaning: 'a replica that has no value for the key (NIL)',
  },
  {
    drawing: (
      <>
        <circle cx="32" cy="16" r="14" {...paintLine('strong', 2)} />
        <path d="M24 16h16" stroke="var(--line-2)" strokeWidth="1.5" />
        <path d="M27 10.5h10M27 21.5h10" stroke="var(--key)" strokeWidth="3" strokeLinecap="round" />
      </>
    ),
    name: 'Two values',
    meaning: 'siblings: concurrent versions of the same key',
  },
  {
    drawing: <circle cx="32" cy="16" r="13" {...paintShape('joining', 1.75)} strokeDasharray="5 3" />,
    name: 'Dashed circle',
    meaning: 'a hint: a write that a node stores for an unreachable replica',
  },
  {
    drawing: <path d="M30 1l4 5-4 5 4 5-4 5 4 5-4 5" {...paintLine('failed', 2)} strokeLinejoin="round" />,
    name: 'Zigzag line',
    meaning: 'a network partition, which no message can cross',
  },
  {
    drawing: (
      <>
        <path d="M14 16 44 7M14 16l30 9" {...paintLine('muted', 1.5)} />
        <circle cx="14" cy="16" r="7" {...paintShape('changed', 2)} />
        <path d="M11 14.5h6M11 17.5h6M16 12l-4 8" stroke="var(--chg-ink)" strokeWidth="1.5" />
        <circle cx="48" cy="7" r="6" {...paintShape('strong', 1.5)} />
        <path d="m45.5 7 2 2.2 3.2-4" {...paintLine('strong', 1.5)} />
        <circle cx="48" cy="25" r="5" {...paintShape('faint', 1.5)} />
      </>
    ),
    name: 'Merkle tree',
    meaning: 'a tree of hashes; ≠ marks different hashes, ✓ marks equal hashes, and pale nodes were not compared',
  },
]
