import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import { ORIGIN_POINT } from '../../../../../scene/graphics/geometry.ts'
import { createDiamondSvgPath } from '../../../../../scene/graphics/ringGeometry.ts'
import { usePageBox } from '../../../../../ui/page/pageBox.ts'
import { toSvgCssTranslate } from './cssTranslate.ts'
import styles from './ModuloMovesFigure.module.css'
import { layOutModuloMoves } from './moduloMovesLayout.ts'

interface ModuloMovesFigureProps {
  keys: readonly DhtId[]
  /** The number of nodes before a change, and after it if there is a change. */
  counts: readonly number[]
  /** Until the change is applied, the nodes of the second row are empty. */
  isApplied: boolean
  /** The key that serves as the example of the rule. Without it, the rule is not shown. */
  selected: DhtId | undefined
}

const DIAMOND = createDiamondSvgPath(ORIGIN_POINT, 18.5)
/** A narrow box has no height for a column of diamonds with legible numbers. */
const FLAT_DIAMOND = 'M-18 0l8 -10h20l8 10l-8 10h-20z'

/** Shows modulo hashing before and after a join or leave, with an arrow for each key that moves. */
export function ModuloMovesFigure({ keys, counts, isApplied, selected }: ModuloMovesFigureProps) {
  const isNarrow = usePageBox(({ width }) => width < 500)
  const { size, rows, arrows, middle } = layOutModuloMoves(keys, counts, isNarrow)
  const moves = isApplied ? arrows : []
  const moved = new Set(moves.map(({ key }) => key))
  const [first] = rows
  if (first === undefined) return null
  const summary = `${moved.size} keys move, and ${keys.length - moved.size} keys stay`
  return (
    <svg
      className={styles.figure}
      // A narrow box scales the figure to about three quarters.
      data-narrow={isNarrow || undefined}
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      aria-label={`${keys.length} keys on ${first.count} nodes${isApplied ? `. After the change, ${summary}.` : ''}`}
    >
      {moves.map(({ key, path, isToNewNode }) => (
        <path
          key={key}
          className={`${styles.arrow} ${isToNewNode ? styles.new : ''} ${key === selected ? styles.selected : ''}`}
          d={path}
        />
      ))}
      {rows.map(({ count, y, height, boxes, positionOf }, i) => {
        const name = rows.length === 1 ? 'Rule' : i === 0 ? 'Before' : 'After'
        const nodeLabelY = i === 0 ? y - 10 : y + height + 20
        const ruleY = isNarrow ? nodeLabelY + (i === 0 ? -24 : 24) : y + height / 2 - 6
        const isPending = i > 0 && !isApplied
        return (
          <g key={name}>
            {selected !== undefined && (
              <text className={styles.rule} x={3} y={ruleY}>
                <tspan>{name} </tspan>
                <tspan {...(!isNarrow && { x: 3, dy: 22 })}>(key mod {count}) + 1</tspan>
              </text>
            )}
            {boxes.map(({ node, ...rect }) => (
              <g key={node} className={`${styles.node} ${node > first.count ? styles.new : ''}`}>
                <rect {...rect} rx={9} />
                <text x={rect.x + rect.width / 2} y={nodeLabelY}>
                  {isNarrow ? node : `Node ${node}`}
                </text>
              </g>
            ))}
            {keys.map((key) => (
              <g
                key={key}
                className={`${styles.key} ${key === selected ? styles.selected : ''}`}
                // A pending key waits on its old node, so that it slides to its new node when the change is applied.
                style={{ transform: toSvgCssTranslate(isPending ? first.positionOf(key) : positionOf(key), size) }}
                visibility={isPending ? 'hidden' : undefined}
                data-move={moved.has(key) ? (i === 0 ? 'from' : 'to') : undefined}
              >
                <path d={isNarrow ? FLAT_DIAMOND : DIAMOND} />
                <text dy="0.36em">{key}</text>
              </g>
            ))}
          </g>
        )
      })}
      {isApplied && !isNarrow && (
        <text className={styles.totals} y={middle - 8}>
          <tspan x={3}>{moved.size} keys move</tspan>
          <tspan x={3} dy={30}>
            {keys.length - moved.size} keys stay
          </tspan>
        </text>
      )}
    </svg>
  )
}
