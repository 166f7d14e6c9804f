import { formatHashRingServers } from '../../../../page-models/chord/hashing-exercise/hashingInput.ts'
import {
  type HashingExerciseAnswer,
  sortedServerPositions,
} from '../../../../page-models/chord/hashing-exercise/solveHashing.ts'
import { getCategoryStyleForIndex } from '../../../../scene/graphics/categoryStyle.ts'
import { formatSvgPoint } from '../../../../scene/graphics/geometry.ts'
import { arcPathAroundOrigin, pointAroundOrigin } from '../../../dht/ring/ringGeometry.ts'
import { CircleAtPoint, TextAtPoint } from '../../../dht/svgAtPoint.tsx'
import { spreadAnglesApart } from '../../layout/virtualNodeMachines.ts'
import styles from './HashingExercise.module.css'

/** Distances from the center of the ring. */
const RADIUS = { keyLabel: 112, key: 138, band: 152, server: 190, position: 222 } as const
const SERVER_SPACING = 36
/**
 * Overlapping labels push each other apart for this many rounds, which is enough even if all labels start at the same
 * position.
 */
const SPREAD_ROUNDS = 600
const DIGIT_WIDTH = 9.5
/** Positions with more digits than this do not fit around the ring, so only the table shows them. */
const MAX_DIGITS = 4

const radialLine = (angle: number, fromRadius: number, toRadius: number) =>
  `M${formatSvgPoint(pointAroundOrigin(angle, fromRadius))}L${formatSvgPoint(pointAroundOrigin(angle, toRadius))}`

/** A long name keeps its first and last character, so that "cache1" and "cache2" still differ. */
const abbreviate = (name: string) => name.replace(/^(.).{2,}(.)$/u, '$1$2')

/** The ring after the change: the servers outside, the keys inside, and each range in the color of its server. */
export function HashingExerciseRing({ size, answer }: { size: number; answer: HashingExerciseAnswer }) {
  const { change, serversBefore, serversAfter, rows, movedOnRing } = answer
  const servers = change?.kind === 'add' ? serversAfter : serversBefore
  const angleOf = (position: number) => (2 * Math.PI * position) / size
  const indexAt = (position: number) => servers.findIndex(({ positions }) => positions.includes(position))
  const colorAt = (position: number) => `--cat-${getCategoryStyleForIndex(indexAt(position))}`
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
          d={arcPathAroundOrigin(angleOf(live.at(i - 1) as number), angleOf(position), RADIUS.band)}
        />
      ))}
      {shown.map((position, i) => {
        const angle = serverAngles[i] as number
        const at = pointAroundOrigin(angle, RADIUS.server)
        const name = servers[indexAt(position)]?.name ?? ''
        const changeKind = change?.server.positions.includes(position) ? change.kind : undefined
        return (
          <g key={position} className={styles.server} data-change={changeKind}>
            <path d={`${radialLine(angleOf(position), RADIUS.band - 8, RADIUS.band + 10)}L${at.x} ${at.y}`} />
            <CircleAtPoint
              at={at}
              r={serverRadius}
              fill={`var(${colorAt(position)}-tint)`}
              stroke={`var(${colorAt(position)})`}
            />
            <TextAtPoint at={at}>{abbreviate(name)}</TextAtPoint>
            {digits <= MAX_DIGITS && (
              <TextAtPoint
                className={styles.position}
                at={pointAroundOrigin(angle, RADIUS.position + (digits - 2) * 4 * Math.abs(Math.sin(angle)))}
              >
                {position}
              </TextAtPoint>
            )}
          </g>
        )
      })}
      {rows.map(({ key }, i) => {
        const { x, y } = pointAroundOrigin(angleOf(key), RADIUS.key)
        return (
          <g key={key} className={styles.keyMark} data-moved={movedOnRing.includes(key) || undefined}>
            <path d={`M${x} ${y - 6}l6 6l-6 6l-6 -6z`} />
            {hasKeyLabels && (
              <TextAtPoint at={pointAroundOrigin(keyAngles[i] as number, RADIUS.keyLabel)}>{key}</TextAtPoint>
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
