import type { Frame } from '../../../engine/record/frame.ts'
import { createArray } from '../../../engine/text/collections.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import { type ChordMessage, type ChordState, formatChordQueryLabel } from '../../../protocols/chord/messages.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { EnlargedArrowHeads, getArrowHeadUrl } from '../../../ui/stage/SharedSvgDefs.tsx'
import { HERO_FIGURE_SIZE } from '../thumbnailData.ts'
import { ThumbnailLabel } from './coverShapes.tsx'
import type { TopicThumbnail } from './topicCover.ts'

const CENTER = HERO_FIGURE_SIZE.width / 2
const RADIUS = 158
const NODE_RADIUS = 19
const ARROW_ZOOM = 1.4
const ARROW_HEAD = getArrowHeadUrl('message', ARROW_ZOOM)
/** One dash and one gap for each identifier on the ring. */
const TICK_DASHES = '0.92 0.08'

const xy = ({ x, y }: Point) => `${x.toFixed(1)} ${y.toFixed(1)}`

/** A ring with one request in flight, and the hops that the request has made so far. */
function Drawing({ frame }: { frame: Frame }) {
  const size = 2 ** (frame.config as ChordConfig).bits
  const pointOf = (id: number, radius = RADIUS): Point => ({
    x: Math.round(CENTER + radius * Math.sin((2 * Math.PI * id) / size)),
    y: Math.round(CENTER - radius * Math.cos((2 * Math.PI * id) / size)),
  })
  const stateOf = (id: number) => frame.state(id) as ChordState
  const ids = frame.addresses.map(Number)
  const [request] = frame.inFlight
  if (request === undefined) throw new Error('The figure at the top of the home page needs a message in flight')
  const message = request.message as ChordMessage
  const query = message.kind === 'query' ? message.query : undefined
  const route = [...(query?.path ?? [request.from]), request.to].map(Number)
  const label = query ? formatChordQueryLabel(query) : `${message.kind}(${request.from})`
  const keys = query ? [query.key] : ids.flatMap((id) => Object.keys(stateOf(id).keys).map(Number))
  /** Returns the points of a curve between two nodes. A short hop curves deeper into the ring, so that its label fits. */
  const traceHop = (from: number, to: number) => {
    const [start, end] = [pointOf(from), pointOf(to)]
    const controlPoint = pointOf((from + to) / 2, Math.abs(to - from) > size / 4 ? 70 : -15)
    return createArray(100, (i) => {
      const t = i / 99
      const blend = (axis: keyof Point) =>
        (1 - t) ** 2 * start[axis] + 2 * t * (1 - t) * controlPoint[axis] + t * t * end[axis]
      return { x: blend('x'), y: blend('y') }
    }).filter((point) => [start, end].every(({ x, y }) => Math.hypot(point.x - x, point.y - y) > NODE_RADIUS + 3))
  }
  const hops = route.slice(1).map((to, i) => traceHop(route[i] as number, to))
  const lastHop = hops.pop() as Point[]
  const middle = lastHop.length >> 1
  const capsule = lastHop[middle] as Point
  const pathOf = (points: Point[]) => `M${points.map(xy).join('L')}`
  return (
    <>
      <EnlargedArrowHeads zoom={ARROW_ZOOM} />
      <circle
        cx={CENTER}
        cy={CENTER}
        r={RADIUS}
        fill="none"
        stroke="var(--sunken)"
        strokeWidth={10}
        pathLength={size}
        strokeDasharray={TICK_DASHES}
      />
      {keys.map((key) => (
        <path
          key={key}
          d={`M${xy(pointOf(key))}${query ? 'm0-9l9 9-9 9-9-9z' : 'm0-6l6 6-6 6-6-6z'}`}
          fill="var(--key)"
        />
      ))}
      {query && (
        <ThumbnailLabel at={pointOf(query.key, RADIUS + 40)} fontSize={14} fontWeight={600} fill="var(--key-ink)">
          key {query.key}
        </ThumbnailLabel>
      )}
      <g fill="none" stroke="var(--msg)" strokeWidth={3.2} strokeLinecap="round">
        {hops.map((hop, i) => (
          <path key={i} d={pathOf(hop)} markerEnd={ARROW_HEAD} />
        ))}
        <path d={pathOf(lastHop.slice(0, middle))} />
        <path d={pathOf(lastHop.slice(middle))} strokeDasharray="0.1 7.5" markerEnd={ARROW_HEAD} />
      </g>
      <rect x={capsule.x - 54} y={capsule.y - 15} width={108} height={30} rx={15} fill="var(--msg)" />
      <ThumbnailLabel at={capsule} fontSize={14} fontFamily="var(--font-code)" fontWeight={700} fill="var(--on-msg)">
        {label}
      </ThumbnailLabel>
      {ids.map((id) => {
        const at = pointOf(id)
        const isOnRoute = route.includes(id)
        const isJoining = stateOf(id).successor === null
        return (
          <g key={id}>
            <circle
              cx={at.x}
              cy={at.y}
              r={isOnRoute ? NODE_RADIUS : 8}
              fill={isJoining ? 'var(--join-tint)' : 'var(--node)'}
              stroke={isJoining ? 'var(--join)' : isOnRoute ? 'var(--ink)' : 'var(--line-2)'}
              strokeWidth={isOnRoute ? 2.25 : 1.5}
              strokeDasharray={isJoining ? '5 3.5' : undefined}
            />
            {isOnRoute && (
              <ThumbnailLabel at={at} dy={1} fontSize={16} fontWeight={650} fill="var(--ink)">
                {id}
              </ThumbnailLabel>
            )}
          </g>
        )
      })}
    </>
  )
}

/** The figures at the top of the home page: a join on the first visit, and a lookup afterward. */
export const HERO_FIGURES: Readonly<Record<string, TopicThumbnail>> = {
  join: { scenario: 'chord-join-50', step: 1, Drawing },
  lookup: { scenario: 'chord-lookup-54', step: 2, Drawing },
}
