import { useMemo } from 'react'
import type { HashingSchemeComparison } from '../../../../../page-models/chord/directory/keyPlacement.ts'
import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import type { Point } from '../../../../../scene/graphics/geometry.ts'
import { padRect } from '../../../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../../../scene/graphics/tones.ts'
import { useMeasuredSize } from '../../../../../ui/hooks/useElementSize.ts'
import { FigureText } from '../../../../../ui/marks/FigureText.tsx'
import { toSvgCssTranslate } from './cssTranslate.ts'
import { HashedKeyIcon } from './HashedKeyIcon.tsx'
import styles from './ModuloHashingFigure.module.css'
import { layOutModuloHashingBoxes } from './moduloLayout.ts'

interface ModuloHashingFigureProps {
  placement: HashingSchemeComparison
  /** The number of nodes after each join or leave. The grid reserves space for the largest number. */
  counts: readonly number[]
  selected: DhtId
  /** Whether keys slide to their new positions instead of jumping. */
  inMotion: boolean
}

const BOX_PAINTS = {
  up: paintLine('faint'),
  new: { ...paintShape('joining'), strokeDasharray: '5 3.5' },
  gone: { ...paintLine('faint'), strokeDasharray: '2 4' },
  free: { ...paintLine('background'), strokeDasharray: '2 4' },
}

/** Shows modulo hashing (CS162 slide 8). Nodes 1 to M are drawn as boxes, and each key is in box `(key mod M) + 1`. */
export function ModuloHashingFigure({ placement, counts, selected, inMotion }: ModuloHashingFigureProps) {
  const [box, size] = useMeasuredSize()
  const { keys, after, before, modulo } = placement
  const layout = useMemo(
    () => size && layOutModuloHashingBoxes(size, keys, after.length, counts),
    [size, keys, after.length, counts],
  )
  const font = layout?.cell.font ?? 0
  const half = layout === undefined ? 0 : font > 0 ? font * 0.46 : Math.min(6.4, layout.cell.width / 2 - 1)
  return (
    <div
      ref={box}
      className={styles.figure}
      role="img"
      aria-label={`${keys.length} keys placed on ${after.length} nodes by (key mod ${after.length}) + 1`}
    >
      {layout && size && (
        <svg {...size} aria-hidden="true">
          {layout.boxes.map(({ node, ...rect }) => {
            const state =
              node <= after.length ? (node > before.length ? 'new' : 'up') : node <= before.length ? 'gone' : 'free'
            return (
              <g key={node} data-box={node} data-state={state}>
                <rect {...padRect(rect, -1)} rx={8} {...BOX_PAINTS[state]} strokeWidth={1.5} />
                {state !== 'free' && (
                  <FigureText
                    x={rect.x + 10}
                    y={rect.y + 15}
                    text={state === 'gone' ? `${node} (removed)` : node}
                    weight={state === 'gone' ? 500 : 650}
                    tone={state === 'up' ? 'strong' : state === 'new' ? 'joining' : 'muted'}
                  />
                )}
              </g>
            )
          })}
          {keys.map((key) => (
            <g
              key={key}
              className={inMotion ? styles.sliding : ''}
              style={{ transform: toSvgCssTranslate(layout.at.get(key) as Point, size) }}
            >
              <g transform={font > 0 ? `translate(${-font * 0.8} 0)` : ''}>
                <HashedKeyIcon
                  id={key}
                  half={half}
                  font={font}
                  moved={modulo.moved.has(key)}
                  selected={key === selected}
                />
              </g>
            </g>
          ))}
        </svg>
      )}
    </div>
  )
}
