import { paintShape, paintText } from '../../../scene/graphics/tones.ts'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { paintLink } from './paint.ts'

const LABELS = { power: ['Power supply', 'Power'], switch: ['Network switch', 'Switch'] } as const

/** Draws the parts that all machines of a rack share. If all machines are down, the power supply is drawn as failed. */
export function RackParts({ drawing: { layout, viewModel, rackParts } }: { drawing: HdfsFigureAtStep }) {
  const isOut = layout.cards.every(({ name }) => !viewModel.up.has(name))
  return rackParts.map(({ kind, box, wires }) => {
    const hasFailed = isOut && kind === 'power'
    return (
      <g key={box.x}>
        <path {...paintLink(hasFailed)} d={wires} />
        <LabeledBox
          box={box}
          radius={8}
          shape={paintShape(hasFailed ? 'failed' : 'faint', 1.5)}
          {...paintText(hasFailed ? 'failed' : 'strong')}
          text={LABELS[kind].map((label) => (hasFailed ? `✕ ${label}` : label))}
        />
      </g>
    )
  })
}
