import { type MouseEvent, useMemo, useRef, useState } from 'react'
import {
  canApplyMembershipChange,
  DIRECTORY_RING_SIZE,
  type RingMembershipChange,
} from '../../../../../page-models/chord/directory/directoryState.ts'
import { formatHashRingRange, type KeyPlacement } from '../../../../../page-models/chord/directory/keyPlacement.ts'
import { type DhtId, findKeyOwner } from '../../../../../protocols/dht/identifiers.ts'
import { getPointerPosition } from '../../../../../ui/dom/pointerPosition.ts'
import { type ElementSize, useElementSize } from '../../../../../ui/hooks/useElementSize.ts'
import { ContextMenu } from '../../../../../ui/menus/ContextMenu.tsx'
import { RingFigure } from '../../../components/ring/RingFigure.tsx'
import { toSvgCssTranslate } from './cssTranslate.ts'
import { HashedKeyIcon } from './HashedKeyIcon.tsx'
import styles from './HashRingFigure.module.css'
import {
  buildHashRingShapes,
  keyDistanceFromRingCenter,
  keySpacingAtRadius,
  layOutHashRing,
  layOutHashRingKeys,
  placeHashRingKeyLabels,
  radiusOfEmptyRingCenter,
} from './hashRingLayout.ts'

interface HashRingFigureProps {
  placement: KeyPlacement
  selected: DhtId
  inMotion: boolean
  onChange(change: RingMembershipChange): void
}

/**
 * Shows consistent hashing (CS162 slides 9 and 10): a ring of nodes, each with its keys lined up before it. A click
 * between nodes adds a node there. A click on a node offers to remove it.
 */
export function HashRingFigure({ placement, selected, inMotion, onChange }: HashRingFigureProps) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const [menu, setMenu] = useState<{ id: DhtId; x: number; y: number }>()
  const { keys, after, hashing } = placement
  const owner = findKeyOwner(selected, after) as DhtId
  const layout = useMemo(() => size && layOutHashRing(size), [size])
  const shapes = useMemo(() => layout && buildHashRingShapes(placement, layout, owner), [placement, layout, owner])
  const ringKeys = useMemo(() => layOutHashRingKeys(keys, after), [keys, after])
  const labelDepths = useMemo(() => {
    // The selected key's label is placed before the others.
    const sorted = ringKeys.toSorted((a, b) => Number(b.key === selected) - Number(a.key === selected))
    return layout && placeHashRingKeyLabels(sorted, layout, ({ key }) => key === selected || hashing.moved.has(key))
  }, [ringKeys, layout, selected, hashing])
  const range = formatHashRingRange(owner, after)
  const click = (event: MouseEvent<HTMLDivElement>) => {
    const target = event.target as Element
    if (target.closest('[data-key]') || layout === undefined) return
    const node = target.closest<SVGElement>('[data-node]')?.dataset.node
    if (node !== undefined) {
      if (!after.includes(Number(node))) return
      return setMenu({ id: Number(node), x: event.clientX, y: event.clientY })
    }
    const at = getPointerPosition(event)
    const [x, y] = [at.x - layout.centre.x, at.y - layout.centre.y]
    if (Math.abs(Math.hypot(x, y) - layout.radius) > 22 * layout.zoom) return
    const turn = (Math.atan2(x, -y) / (2 * Math.PI) + 1) % 1
    onChange({ do: 'add', id: Math.round(turn * DIRECTORY_RING_SIZE) % DIRECTORY_RING_SIZE })
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the bar below the figure offers the same actions to keyboard users
    <div
      ref={box}
      className={styles.figure}
      role="img"
      aria-label={`Ring of ${after.length} nodes with ${keys.length} keys. Node ${owner} is responsible for keys ${range}.`}
      onClick={click}
    >
      {layout && shapes && size && (
        <svg width={size.width} height={size.height} aria-hidden="true">
          <RingFigure marks={shapes} />
          <g transform={`translate(${layout.centre.x} ${layout.centre.y})`}>
            {ringKeys.map(({ key, angle }) => (
              <RingKey
                key={key}
                id={key}
                angle={angle}
                radius={keyDistanceFromRingCenter(layout)}
                svgSize={size}
                zoom={layout.zoom}
                moved={hashing.moved.has(key)}
                numberDepth={labelDepths?.get(key)}
                selected={key === selected}
                inMotion={inMotion}
              />
            ))}
            <CenterText space={radiusOfEmptyRingCenter(layout)} selected={selected} owner={owner} range={range} />
          </g>
        </svg>
      )}
      {menu && (
        <ContextMenu
          at={menu}
          title={`Node ${menu.id}`}
          items={[
            {
              label: `Remove node ${menu.id}`,
              hint: `It is responsible for keys ${formatHashRingRange(menu.id, after)}`,
              disabled: !canApplyMembershipChange(after, { do: 'remove', id: menu.id }),
              run: () => onChange({ do: 'remove', id: menu.id }),
            },
          ]}
          onClose={() => setMenu(undefined)}
        />
      )}
    </div>
  )
}

/** The radius that the center text needs, in multiples of its font size. */
const TEXT_RADIUS = { full: 6.2, short: 2.9 } as const
const MIN_FONT_SIZE = 13

interface CenterTextProps {
  space: number
  selected: DhtId
  owner: DhtId
  range: string
}

/**
 * Shows the selected key and its owner within `space` pixels of the ring's center. A small ring gets a shorter text.
 */
function CenterText({ space, selected, owner, range }: CenterTextProps) {
  const isFull = space >= TEXT_RADIUS.full * MIN_FONT_SIZE
  const fontSize = space / TEXT_RADIUS[isFull ? 'full' : 'short']
  if (fontSize < MIN_FONT_SIZE) return null
  const lines = isFull
    ? [`Key ${selected} → node ${owner}`, `Node ${owner} owns ${range}`]
    : [`Key ${selected} →`, `node ${owner}`]
  return lines.map((line, i) => (
    <text
      key={line}
      className={styles.center}
      dy={i === 0 ? '-0.35em' : '1.05em'}
      style={{ fontSize: `min(var(--fs-body), ${fontSize}px)` }}
    >
      {line}
    </text>
  ))
}

interface RingKeyProps {
  id: DhtId
  angle: number
  radius: number
  svgSize: ElementSize
  zoom: number
  moved: boolean
  /** The distance from the key to its label, toward the center. Undefined if the key has no label. */
  numberDepth: number | undefined
  selected: boolean
  inMotion: boolean
}

/**
 * A key that is positioned by rotating around the ring's center, so that it slides along the ring. Its content stays
 * upright.
 */
function RingKey({ id, angle, radius, svgSize, zoom, moved, numberDepth, selected, inMotion }: RingKeyProps) {
  const sliding = inMotion ? styles.sliding : ''
  const half = Math.min(6.4 * Math.max(1, Math.min(zoom, 1.2)), keySpacingAtRadius(radius) * 0.42)
  const inward = -(numberDepth ?? 0)
  const turn = (angle * Math.PI) / 180
  const label = { x: inward * Math.sin(turn), y: -inward * Math.cos(turn) }
  return (
    <g
      className={sliding}
      style={{ transform: `rotate(${angle}deg) ${toSvgCssTranslate({ x: 0, y: -radius }, svgSize)}` }}
    >
      <g className={sliding} style={{ transform: `rotate(${-angle}deg)` }}>
        <HashedKeyIcon id={id} half={half} moved={moved} selected={selected} />
        {numberDepth !== undefined && (
          <text
            className={`${styles.number} ${moved ? styles.moved : ''}`}
            x={label.x}
            y={label.y}
            dy="0.36em"
            fontSize={Math.max(13, 13 * zoom)}
          >
            {id}
          </text>
        )}
      </g>
    </g>
  )
}
