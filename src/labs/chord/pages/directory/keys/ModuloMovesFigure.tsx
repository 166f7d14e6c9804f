import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import { ORIGIN_POINT } from '../../../../../scene/graphics/geometry.ts'
import { createDiamondSvgPath } from '../../../../../scene/graphics/ringGeometry.ts'
import { paintLine, paintShape, TONES } from '../../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../../ui/marks/FigureText.tsx'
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

const FAINT_ARROW = { ...paintLine('changed', 1.25), strokeOpacity: 0.55 }
const NEW_NODE = { ...paintShape('joining', 1.5), strokeDasharray: '5 3.5' }

/** Shows modulo hashing before and after a join or leave, with an arrow for each key that moves. */
export function ModuloMovesFigure({ keys, counts, isApplied, selected }: ModuloMovesFigureProps) {
  // A projected page is too low for the wide layout, whose text would have to shrink.
  const isNarrow = usePageBox(({ width, isFixed }) => isFixed || width < 500)
  const { size, rows, arrows, middle } = layOutModuloMoves(keys, counts, isNarrow)
  const moves = isApplied ? arrows : []
  const moved = new Set(moves.map(({ key }) => key))
  const [first] = rows
  if (first === undefined) return null
  // A narrow box scales the figure to about three quarters.
  const fontSize = (normal: number) => (isNarrow ? 18 : normal)
  const summary = `${moved.size} keys move, and ${keys.length - moved.size} keys stay`
  return (
    <svg
      className={styles.figure}
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      aria-label={`${keys.length} keys on ${first.count} nodes${isApplied ? `. After the change, ${summary}.` : ''}`}
    >
      {moves.map(({ key, path, isToNewNode }) => (
        <path
          key={key}
          {...(key === selected ? paintLine('strong', 2.5) : isToNewNode ? paintLine('joining', 2) : FAINT_ARROW)}
          d={path}
        />
      ))}
      {rows.map(({ count, y, height, boxes, positionOf }, i) => {
        const name = rows.length === 1 ? 'Rule' : i === 0 ? 'Before' : 'After'
        const nodeLabelY = i === 0 ? y - 10 : y + height + 20
        const ruleY = isNarrow ? nodeLabelY + (i === 0 ? -24 : 24) : y + height / 2 - 6
        const toneOfMoved = i === 0 ? 'faint' : 'changed'
        const isPending = i > 0 && !isApplied
        return (
          <g key={name}>
            {selected !== undefined && (
              <text x={3} y={ruleY} fontSize={fontSize(15)}>
                <tspan fill={TONES.strong.ink}>{name} </tspan>
                <tspan fill={TONES.plain.ink} fontWeight={400} {...(!isNarrow && { x: 3, dy: 22 })}>
                  (key mod {count}) + 1
                </tspan>
              </text>
            )}
            {boxes.map(({ node, ...rect }) => (
              <g key={node}>
                <rect {...rect} rx={9} {...(node > first.count ? NEW_NODE : { fill: 'var(--sunken)' })} />
                <FigureText
                  x={rect.x + rect.width / 2}
                  y={nodeLabelY - 6}
                  text={isNarrow ? node : `Node ${node}`}
                  size={fontSize(16)}
                  tone={node > first.count ? 'joining' : 'plain'}
                  anchor="middle"
                />
              </g>
            ))}
            {keys.map((key) => (
              <g
                key={key}
                className={styles.key}
                // A pending key waits on its old node, so that it slides to its new node when the change is applied.
                style={{ transform: toSvgCssTranslate(isPending ? first.positionOf(key) : positionOf(key), size) }}
                visibility={isPending ? 'hidden' : undefined}
                data-move={moved.has(key) ? (i === 0 ? 'from' : 'to') : undefined}
              >
                <path
                  d={isNarrow ? FLAT_DIAMOND : DIAMOND}
                  {...paintShape(moved.has(key) ? toneOfMoved : 'key', 1.25)}
                  {...(key === selected && { stroke: TONES.strong.line, strokeWidth: 2.5 })}
                />
                <FigureText
                  {...ORIGIN_POINT}
                  text={key}
                  size={fontSize(17)}
                  tone={moved.has(key) ? toneOfMoved : 'key'}
                  anchor="middle"
                />
              </g>
            ))}
          </g>
        )
      })}
      {isApplied && !isNarrow && (
        <>
          <FigureText x={3} y={middle - 14} text={`${moved.size} keys move`} size={18} tone="changed" />
          <FigureText x={3} y={middle + 16} text={`${keys.length - moved.size} keys stay`} size={18} tone="key" />
        </>
      )}
    </svg>
  )
}
