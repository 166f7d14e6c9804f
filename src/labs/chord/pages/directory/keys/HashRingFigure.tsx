import { greatest, sort } from 'd3-array'
import { type MouseEvent, useMemo, useState } from 'react'
import {
  canApplyMembershipChange,
  DIRECTORY_PAGE_ID_SPACE_SIZE,
  type RingMembershipChange,
} from '../../../../../page-models/chord/directory/directoryState.ts'
import {
  countKeysByOwner,
  formatKeyRangeOwnedByNode,
  type HashingSchemeComparison,
} from '../../../../../page-models/chord/directory/keyPlacement.ts'
import { type DhtId, findKeyOwner } from '../../../../../protocols/dht/identifiers.ts'
import type { Size } from '../../../../../scene/graphics/figureSpace.ts'
import { toFigurePoint, toSvgTransform } from '../../../../../scene/graphics/figureSpace.ts'
import { distance } from '../../../../../scene/graphics/geometry.ts'
import { pointAroundOrigin, ringIdAtPoint } from '../../../../../scene/graphics/ringGeometry.ts'
import { getPointerPosition } from '../../../../../ui/dom/pointerPosition.ts'
import { useMeasuredSize } from '../../../../../ui/hooks/useElementSize.ts'
import { FigureText } from '../../../../../ui/marks/FigureText.tsx'
import { ContextMenu } from '../../../../../ui/menus/ContextMenu.tsx'
import type { SizedRingLayout } from '../../../../dht/ring/ringSizes.ts'
import { RingFigure } from '../../../components/ring/RingFigure.tsx'
import { toSvgCssTranslate } from './cssTranslate.ts'
import { HashedKeyIcon } from './HashedKeyIcon.tsx'
import styles from './HashRingFigure.module.css'
import {
  arcLengthPerKeyAtRadius,
  buildHashRingShapes,
  keyDistanceFromRingCenter,
  layOutHashRing,
  layOutHashRingKeys,
  layOutKeysAtIdentifiers,
  placeHashRingKeyLabels,
  radiusOfEmptyRingCenter,
} from './hashRingLayout.ts'

interface HashRingFigureProps {
  placement: HashingSchemeComparison
  selected: DhtId | undefined
  inMotion: boolean
  /** Alone, the figure teaches the rule, so it labels every key and draws it at its own identifier. */
  isAlone?: boolean
  /** The change that comes next. A node that is about to join is drawn as an outline. */
  next?: RingMembershipChange
  /** Highlights the node with the most keys. */
  showsLoad?: boolean
  onChange?(change: RingMembershipChange): void
}

/**
 * Shows consistent hashing (CS162 slides 9 and 10): a ring of nodes, each with its keys in a row beside it. A click
 * between nodes adds a node there. A click on a node offers to remove it.
 */
export function HashRingFigure({
  placement,
  selected,
  inMotion,
  isAlone,
  next,
  showsLoad,
  onChange,
}: HashRingFigureProps) {
  const [box, size] = useMeasuredSize()
  const [menu, setMenu] = useState<{ id: DhtId; x: number; y: number }>()
  const { keys, after, hashing } = placement
  const [busiest, load] = (showsLoad && greatest(countKeysByOwner(keys, after), ([, count]) => count)) || []
  const owner = selected === undefined ? busiest : findKeyOwner(selected, after)
  const ring = useMemo(() => size && layOutHashRing(size), [size])
  const space = ring?.space
  const layout = ring?.layout
  const shapes = useMemo(
    () => layout && buildHashRingShapes(placement, layout, owner, next),
    [placement, layout, owner, next],
  )
  const ringKeys = useMemo(
    () => (isAlone ? layOutKeysAtIdentifiers(keys) : layOutHashRingKeys(keys, after)),
    [keys, after, isAlone],
  )
  const labelDepths = useMemo(() => {
    const labeled = ringKeys.filter(({ key }) => isAlone || key === selected || hashing.moved.has(key))
    // The selected key's label is placed before the others.
    return (
      layout &&
      placeHashRingKeyLabels(
        sort(labeled, ({ key }) => key !== selected),
        layout,
      )
    )
  }, [ringKeys, layout, selected, hashing, isAlone])
  const range = owner === undefined ? '' : formatKeyRangeOwnedByNode(owner, after)
  const click = (event: MouseEvent<HTMLDivElement>) => {
    const target = event.target as Element
    if (target.closest('[data-key]') || !layout || !space) return
    const node = target.closest<SVGElement>('[data-node]')?.dataset.node
    if (node !== undefined) {
      if (!after.includes(Number(node))) return
      return setMenu({ id: Number(node), x: event.clientX, y: event.clientY })
    }
    const at = toFigurePoint(space, getPointerPosition(event))
    if (Math.abs(distance(at, layout.centre) - layout.radius) > 22) return
    onChange?.({ do: 'add', id: Math.round(ringIdAtPoint(layout, at)) % DIRECTORY_PAGE_ID_SPACE_SIZE })
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the bar below the figure offers the same actions to keyboard users
    <div
      ref={box}
      className={`${styles.figure} ${onChange ? styles.editable : ''}`}
      role="img"
      aria-label={`Ring of ${after.length} nodes with ${keys.length} keys.${range && ` Node ${owner} is responsible for keys ${range}.`}`}
      onClick={onChange && click}
    >
      {space && layout && shapes && size && (
        <svg {...size} aria-hidden="true">
          <g transform={toSvgTransform(space)}>
            {/* The labels of the ticks could be mistaken for those of the keys. */}
            <RingFigure marks={isAlone ? { ...shapes, captions: [] } : shapes} />
            <g transform={`translate(${layout.centre.x} ${layout.centre.y})`}>
              {ringKeys.map(({ key, angle }) => (
                <RingKey
                  key={key}
                  id={key}
                  angle={angle}
                  layout={layout}
                  svgSize={size}
                  moved={hashing.moved.has(key)}
                  numberDepth={labelDepths?.get(key)}
                  selected={key === selected}
                  inMotion={inMotion}
                />
              ))}
              {owner !== undefined && (
                <CenterText
                  layout={layout}
                  full={
                    showsLoad
                      ? [`Busiest: node ${owner}`, `with ${load} keys`]
                      : [`Key ${selected} → node ${owner}`, `Node ${owner} owns ${range}`]
                  }
                  short={showsLoad ? [`Node ${owner}:`, `${load} keys`] : [`Key ${selected} →`, `node ${owner}`]}
                />
              )}
            </g>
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
              hint: `It is responsible for keys ${formatKeyRangeOwnedByNode(menu.id, after)}`,
              disabled: !canApplyMembershipChange(after, { do: 'remove', id: menu.id }),
              run: () => onChange?.({ do: 'remove', id: menu.id }),
            },
          ]}
          onClose={() => setMenu(undefined)}
        />
      )}
    </div>
  )
}

/** The text in the ring's center needs an empty circle. Its radius, in font sizes, for the full and the short text. */
const TEXT_RADIUS = { full: 6.2, short: 2.9 } as const

interface CenterTextProps {
  layout: SizedRingLayout
  full: readonly string[]
  short: readonly string[]
}

/** Shows two lines in the ring's center. A small ring gets a shorter text. */
function CenterText({ layout, full, short }: CenterTextProps) {
  const { smallText, mediumText } = layout.sizes
  const space = radiusOfEmptyRingCenter(layout)
  const isFull = space >= TEXT_RADIUS.full * smallText
  const size = Math.min(mediumText, space / TEXT_RADIUS[isFull ? 'full' : 'short'])
  if (size < smallText) return null
  return (isFull ? full : short).map((line, i) => (
    <FigureText
      key={line}
      className={styles.text}
      x={0}
      y={(1.4 * i - 0.7) * size}
      text={line}
      size={size}
      weight={500}
      anchor="middle"
    />
  ))
}

interface RingKeyProps {
  id: DhtId
  angle: number
  layout: SizedRingLayout
  svgSize: Size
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
function RingKey({ id, angle, layout, svgSize, moved, numberDepth, selected, inMotion }: RingKeyProps) {
  const radius = keyDistanceFromRingCenter(layout)
  const sliding = inMotion ? styles.sliding : ''
  const half = Math.min(layout.sizes.smallText / 2, arcLengthPerKeyAtRadius(radius) * 0.42)
  return (
    <g
      className={sliding}
      style={{ transform: `rotate(${angle}deg) ${toSvgCssTranslate({ x: 0, y: -radius }, svgSize)}` }}
    >
      <g className={sliding} style={{ transform: `rotate(${-angle}deg)` }}>
        <HashedKeyIcon id={id} half={half} moved={moved} selected={selected} />
        {numberDepth !== undefined && (
          <FigureText
            className={styles.text}
            {...pointAroundOrigin((angle * Math.PI) / 180, -numberDepth)}
            text={id}
            tone={moved ? 'changed' : 'strong'}
            size={layout.sizes.smallText}
            weight={650}
            anchor="middle"
            letterSpacing="-0.03em"
          />
        )}
      </g>
    </g>
  )
}
