import { compareAllocationRules } from '../../../../page-models/mesos/design/manualOffers.ts'
import { EXAMPLE_ALLOCATION_RULES, type MesosDesignUrlState } from '../../../../page-models/mesos/design/urlState.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { MesosLabel, MesosTitle } from '../../components/figureParts.tsx'
import { DESIGN_PANEL_SIZE, type MesosDesignFigure } from './panel.tsx'

export const ALLOCATION_RULE_LABELS = { turns: 'Take turns', sum: 'Sum of shares', drf: 'Larger share' }

/** Draws one bar for each allocation rule. Its red part is the pairs of task sizes for which the rule is unfair. */
export function buildFairnessMapFigure({ hadoop, pregel }: MesosDesignUrlState): MesosDesignFigure {
  const { losses } = compareAllocationRules([hadoop, pregel])
  const drawBars = ({ width, height }: ElementSize, hasText: boolean) => {
    const isWide = width > 600
    const pitch = Math.min(isWide ? 140 : 84, height / EXAMPLE_ALLOCATION_RULES.length)
    const top = isWide ? (height - EXAMPLE_ALLOCATION_RULES.length * pitch) / 2 : 0
    const size = isWide ? 20 : 14
    const bar = { y: 0.34 * pitch, height: 0.44 * pitch }
    return EXAMPLE_ALLOCATION_RULES.map((rule, i) => (
      <g key={rule} transform={`translate(0 ${top + i * pitch})`} data-rule={rule}>
        <rect {...bar} width={width} fill="var(--sunken)" />
        <rect {...bar} width={(width * losses[rule]) / losses.pairs} fill="var(--fail)" />
        {hasText && (
          <>
            <MesosTitle x={0} y={bar.y - 0.9 * size} text={ALLOCATION_RULE_LABELS[rule]} size={size} />
            <MesosTitle
              x={(width * losses[rule]) / losses.pairs + 12}
              y={bar.y + bar.height / 2}
              text={losses[rule] > 0 ? `Unfair for ${losses[rule]} pairs` : '✓ Never unfair'}
              size={size}
              fill={losses[rule] > 0 ? 'var(--fail-ink)' : 'var(--ink)'}
            />
            <MesosLabel
              x={width - 12}
              y={bar.y + bar.height / 2}
              text={`Fair for ${losses.pairs - losses[rule]}${isWide ? ' pairs' : ''}`}
              size={isWide ? 17 : 13}
              anchor="end"
            />
          </>
        )}
      </g>
    ))
  }
  return {
    sentence: `Each bar counts ${losses.pairs} pairs of task sizes. A rule is unfair if *a framework runs fewer tasks* than in a fixed half.`,
    draw: (size) => drawBars(size, true),
    panels: [drawBars(DESIGN_PANEL_SIZE, false)],
    table: {
      titles: ['Rule', `Unfair pairs of ${losses.pairs}`],
      rows: EXAMPLE_ALLOCATION_RULES.map((rule) => [ALLOCATION_RULE_LABELS[rule], losses[rule]]),
    },
  }
}
