import { formatSvgPoint } from '../../../../scene/graphics/geometry.ts'
import { machineColorIndex, spreadAnglesApart } from '../../layout/virtualNodeMachines.ts'
import styles from './HashingExercise.module.css'
import { formatHashRingServers } from './hashingInput.ts'
import { type HashingAnswer, sortedServerPositions } from './solveHashing.ts'

/** Distances from the center of the ring. */
const RADIUS = { keyLabel: 112, key: 138, band: 152, server: 190, position: 222 } as const
const SERVER_SPACING = 36
/** Enough to separate all labels even if they start at one spot. */
const SPREAD_ROUNDS = 600
const DIGIT_WIDTH = 9.5
/** Longer numbers do not fit around the ring. The table lists them. */
const MAX_DIGITS = 4

const pointAt = (angle: number, radius: number) => ({ x: radius * Math.sin(angle), y: -radius * Math.cos(angle) })

const radialLine = (from: number, fromRadius: number, to: number, toRadius: number) =>
  `M${formatSvgPoint(pointAt(from, fromRadius))}L${formatSvgPoint(pointAt(to, toRadius))}`

/** The clockwise arc between two angles. It has two halves, because one SVG arc cannot be a full circle. */
function bandPath(from: number, to: number): string {
  const end = to > from ? to : to + 2 * Math.PI
  const arcTo = (angle: number) => `A${RADIUS.band} ${RADIUS.band} 0 0 1 ${formatSvgPoint(pointAt(angle, RADIUS.band))}`
  return `M${formatSvgPoint(pointAt(from, RADIUS.band))}${arcTo((from + end) / 2)}${arcTo(end)}`
}

/** A long name keeps its first and last character, so that "cache1" and "cache2" still differ. */
const abbreviate = (name: string) => name.replace(/^(.).{2,}(.)$/u, '$1$2')

/** The ring after the change: the servers outside, the keys inside, and each range in the color of its server. */
export function HashingRing({ size, answer }: { size: number; answer: HashingAnswer }) {
  const { change, serversBefore, serversAfter, rows, movedOnRing } = answer
  const servers = change?.kind === 'add' ? serversAfter : serversBefore
  const angleOf = (position: number) => (2 * Math.PI * position) / size
  const indexAt = (position: number) => servers.findIndex(({ positions }) => positions.includes(position))
  const colorAt = (position: number) => `--cat-${machineColorIndex(indexAt(position))}`
  const [live, shown] = [sortedServerPositions(serversAfter), sortedServerPositions(servers)]
  const digits = String(size - 1).length
  const serverAngles = spreadAnglesApart(shown.map(angleOf), SERVER_SPACING / RADIUS.server, SPREAD_ROUNDS)
  const serverRadius = Math.min(SERVER_SPACING, (2 * Math.PI * RADIUS.server) / shown.length) / 2 - 1
  const keySpacing = (digits * DIGIT_WIDTH + 5) / RADIUS.keyLabel
  const keyAngles = spreadAnglesApart(
    rows.map(({ key }) => angleOf(key)),
    keySpacing,
    SPREAD_ROUNDS,
  )
  const hasKeyLabels = digits <= MAX_DIGITS && keySpacing * rows.length <= 2 * Math.PI
  return (
    <svg
      className={styles.ring}
      viewBox="-246 -236 492 472"
      role="img"
      aria-label={`The hash ring with servers ${formatHashRingServers(serversAfter)}`}
    >
      {live.map((position, i) => (
        <path
          key={position}
          className={styles.band}
          stroke={`var(${colorAt(position)})`}
          d={bandPath(angleOf(live.at(i - 1) as number), angleOf(position))}
        />
      ))}
      {shown.map((position, i) => {
        const angle = serverAngles[i] as number
        const { x, y } = pointAt(angle, RADIUS.server)
        const name = servers[indexAt(position)]?.name ?? ''
        const changeKind = change?.server.positions.includes(position) ? change.kind : undefined
        return (
          <g key={position} className={styles.server} data-change={changeKind}>
            <path
              d={`${radialLine(angleOf(position), RADIUS.band - 8, angleOf(position), RADIUS.band + 10)}L${x} ${y}`}
            />
            <circle
              cx={x}
              cy={y}
              r={serverRadius}
              fill={`var(${colorAt(position)}-tint)`}
              stroke={`var(${colorAt(position)})`}
            />
            <text x={x} y={y} dy="0.36em">
              {abbreviate(name)}
            </text>
            {digits <= MAX_DIGITS && (
              <text
                className={styles.position}
                {...pointAt(angle, RADIUS.position + (digits - 2) * 4 * Math.abs(Math.sin(angle)))}
                dy="0.36em"
              >
                {position}
              </text>
            )}
          </g>
        )
      })}
      {rows.map(({ key }, i) => {
        const { x, y } = pointAt(angleOf(key), RADIUS.key)
        return (
          <g key={key} className={styles.keyMark} data-moved={movedOnRing.includes(key) || undefined}>
            <path d={`M${x} ${y - 6}l6 6l-6 6l-6 -6z`} />
            {hasKeyLabels && (
              <text {...pointAt(keyAngles[i] as number, RADIUS.keyLabel)} dy="0.36em">
                {key}
              </text>
            )}
          </g>
        )
      })}
      <text className={styles.caption} y={-4}>
        Positions 0 to {size - 1}
      </text>
      <text className={styles.caption} y={16}>
        clockwise from the top
      </text>
    </svg>
  )
}
