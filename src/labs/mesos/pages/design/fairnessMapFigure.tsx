import { range } from 'd3-array'
import { formatCount } from '../../../../engine/text/plural.ts'
import {
  compareAllocationRules,
  fillClusterByRule,
  tryRuleOnAllTaskSizes,
} from '../../../../page-models/mesos/design/manualOffers.ts'
import {
  EXAMPLE_ALLOCATION_RULES,
  EXAMPLE_TASK_LIMITS,
  type ExampleAllocationRule,
  type MesosDesignUrlState,
} from '../../../../page-models/mesos/design/urlState.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { MesosLabel, MesosTitle } from '../../components/figureParts.tsx'
import styles from './MesosDesignPage.module.css'
import { DESIGN_PANEL_SIZE, type MesosDesignFigure } from './panel.tsx'

type Sizes = Pick<MesosDesignUrlState, 'hadoop' | 'pregel'>

export const ALLOCATION_RULE_LABELS = { turns: 'Take turns', sum: 'Sum of shares', drf: 'Larger share' }
/** The sizes with the same number of CPUs form a block, and the blocks are this many cells apart. */
const BLOCK_GAP = 0.4
const positionOf = ({ cpus, mem_gb }: Sizes['hadoop']) =>
  (cpus - 1) * (EXAMPLE_TASK_LIMITS.mem_gb + BLOCK_GAP) + mem_gb - 1
const CELLS_PER_SIDE = positionOf(EXAMPLE_TASK_LIMITS) + 1
const TITLES_HEIGHT = 50
const NOTES_HEIGHT = 150

interface OutcomeGridProps {
  rule: ExampleAllocationRule
  side: number
  selected: Sizes
  onSelect?: ((sizes: Sizes) => void) | undefined
}

/** Hadoop's tasks grow to the right, and Pregel's tasks grow upward. */
function OutcomeGrid({ rule, side, selected, onSelect }: OutcomeGridProps) {
  const cell = side / CELLS_PER_SIDE
  const boxOf = ({ hadoop, pregel }: Sizes) => ({
    x: cell * positionOf(hadoop),
    y: side - cell * (positionOf(pregel) + 1),
    width: cell,
    height: cell,
  })
  return (
    <>
      {tryRuleOnAllTaskSizes(rule).map(({ isUnfair, ...sizes }, i) => (
        // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users choose the sizes with the steppers
        <rect
          key={i}
          className={isUnfair ? styles.unfair : styles.fair}
          {...boxOf(sizes)}
          onClick={() => onSelect?.(sizes)}
        />
      ))}
      <rect className={styles.rule} {...boxOf(selected)} />
    </>
  )
}

/** Draws one map for each allocation rule, with a cell for each pair of task sizes, above the selected pair's result. */
export function buildFairnessMapFigure(selected: Sizes): MesosDesignFigure {
  const sizes = [selected.hadoop, selected.pregel] as const
  const { losses } = compareAllocationRules(sizes)
  const { length } = EXAMPLE_ALLOCATION_RULES
  return {
    sentence: `Each cell is a pair of task sizes. In a red cell, *a framework runs fewer tasks* than in a fixed half.`,
    draw({ width, height }, onSelect) {
      const isWide = width > 600
      const [left, gap, size] = isWide ? [84, 28, 15] : [32, 8, 13]
      const pitch = (width - left + gap - 2) / length
      const side = clamp(height - TITLES_HEIGHT - NOTES_HEIGHT, 60, pitch - gap)
      // On a phone, the question's panel covers the lower part of the figure.
      const top = TITLES_HEIGHT + (isWide ? Math.max(8, (height - side - TITLES_HEIGHT - NOTES_HEIGHT) / 2) : -4)
      const [resultsY, lineHeight] = isWide ? [side + 70, 22] : [side + 56, 18]
      const blocks = range(1, EXAMPLE_TASK_LIMITS.cpus + 1).map((cpus) => ({
        text: isWide && side > 170 ? formatCount(cpus, 'CPU') : String(cpus),
        center: (side * positionOf({ cpus, mem_gb: EXAMPLE_TASK_LIMITS.mem_gb / 2 + 1 })) / CELLS_PER_SIDE,
      }))
      const memory = `1 to ${EXAMPLE_TASK_LIMITS.mem_gb} GB`
      return (
        <g transform={`translate(${left} ${top})`}>
          <g transform={`translate(${8 - left} ${side / 2}) rotate(-90)`}>
            <MesosLabel x={0} y={0} text={isWide ? 'Pregel’s task' : 'Pregel’s CPUs'} size={size} anchor="middle" />
          </g>
          {blocks.map(({ text, center }) => (
            <MesosLabel key={text} x={-6} y={side - center} text={text} size={13} anchor="end" />
          ))}
          <MesosLabel
            x={pitch + side / 2}
            y={side + 34}
            text={
              isWide
                ? `Hadoop’s task. Within each block, the memory grows from ${memory}.`
                : `Hadoop’s CPUs. A block spans ${memory}.`
            }
            size={size}
            anchor="middle"
          />
          <MesosTitle
            x={0}
            y={resultsY}
            text={
              isWide
                ? 'Tasks that run in the outlined cell. Select another cell to compare.'
                : 'Tasks in the outlined cell (red: too few)'
            }
            size={size}
          />
          {EXAMPLE_ALLOCATION_RULES.map((rule, i) => (
            <g key={rule} transform={`translate(${i * pitch} 0)`} data-rule={rule}>
              <MesosTitle x={0} y={-36} text={ALLOCATION_RULE_LABELS[rule]} size={isWide ? 19 : 14} />
              <MesosLabel
                x={0}
                y={-14}
                text={[`A framework loses in ${losses[rule]} cells`, `${losses[rule]} unfair cells`]}
                width={pitch - gap}
                size={size}
                fill={losses[rule] > 0 ? 'var(--fail-ink)' : 'var(--ink-2)'}
              />
              <OutcomeGrid {...{ rule, side, selected, onSelect }} />
              {blocks.map(({ text, center }) => (
                <MesosLabel key={text} x={center} y={side + 12} text={text} size={13} anchor="middle" />
              ))}
              {fillClusterByRule(rule, sizes).counts.map(({ name, shared, fixed }, row) => (
                <g key={name} transform={`translate(0 ${resultsY + lineHeight * (row + 1)})`}>
                  <MesosLabel
                    x={0}
                    y={0}
                    text={[`${name}: ${shared} (${fixed} in a fixed half)`, `${name}: ${shared}`]}
                    width={pitch - 4}
                    size={size}
                    {...(shared < fixed && { fill: 'var(--fail-ink)', weight: 650 })}
                  />
                </g>
              ))}
            </g>
          ))}
        </g>
      )
    },
    panels: [
      EXAMPLE_ALLOCATION_RULES.map((rule, i) => (
        <g key={rule} transform={`translate(${(i * DESIGN_PANEL_SIZE.width) / length} 130)`}>
          <OutcomeGrid {...{ rule, selected }} side={DESIGN_PANEL_SIZE.width / length - 12} />
        </g>
      )),
    ],
    table: {
      titles: ['Rule', `Unfair pairs of ${losses.pairs}`, 'Hadoop’s tasks', 'Pregel’s tasks'],
      rows: EXAMPLE_ALLOCATION_RULES.map((rule) => [
        ALLOCATION_RULE_LABELS[rule],
        losses[rule],
        ...fillClusterByRule(rule, sizes).counts.map(({ shared, fixed }) => `${shared} (${fixed} in a fixed half)`),
      ]),
    },
  }
}
