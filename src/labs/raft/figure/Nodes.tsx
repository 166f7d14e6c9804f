import type { Address } from '../../../engine/kernel/role.ts'
import { configurationVoters } from '../../../protocols/raft/log.ts'
import { estimateTextWidth, fitText } from '../../../scene/fitText.ts'
import { formatSvgPoint } from '../../../scene/geometry.ts'
import type { Plan, Seat } from '../drawing/plan.ts'
import { displayedRole, type Picture, type Seen } from '../picture/picture.ts'
import { isCampaigning, requestsOf } from '../picture/words.ts'
import styles from './figure.module.css'

/** Draws the servers with their election timers, and the clients with their latest request. */
export function Nodes({
  picture: { servers, config, frame },
  plan,
  chosen,
}: {
  picture: Picture
  plan: Plan
  chosen?: Address | undefined
}) {
  const requests = requestsOf(frame)
  return (
    <>
      {servers.map((seen) => (
        <ServerMark
          key={seen.name}
          server={seen}
          box={plan.nodes.get(seen.name) as Seat}
          isChosen={seen.name === chosen}
        />
      ))}
      {config.clients.map((name) => {
        const { x, y, width, radius } = plan.nodes.get(name) as Seat
        const last = requests.findLast(({ client }) => client === name)
        const isUp = frame.status(name) === 'up'
        const room = width - 18 - estimateTextWidth(name, 13)
        const wordings = isUp ? (last ? [`${last.asked} ${last.answer}`, last.answer] : ['client']) : ['crashed']
        return (
          <g
            key={name}
            className={styles.node}
            transform={`translate(${x - width / 2} ${y})`}
            data-node={name}
            data-role={isUp ? 'client' : 'crashed'}
          >
            {name === chosen && (
              <rect className={styles.halo} x={-3} y={-radius - 3} width={width + 6} height={2 * radius + 6} rx={10} />
            )}
            <rect className={styles.body} y={-radius} width={width} height={2 * radius} rx={7} />
            <text className={styles.strong} x={8} y={4.5}>
              {name}
            </text>
            <text className={last && styles.asked} x={width - 8} y={4.5} textAnchor="end">
              {wordings.find((words) => estimateTextWidth(words, 13) <= room) ??
                fitText(wordings.at(-1) as string, room, 13)}
            </text>
          </g>
        )
      })}
    </>
  )
}

export function TimerArc({ radius, part }: { radius: number; part: number }) {
  return (
    <g fill="none" strokeWidth={radius > 22 ? 4.5 : 3}>
      <circle className={styles.track} r={radius} />
      <circle
        className={styles.timer}
        r={radius}
        pathLength={1}
        strokeDasharray={`${part.toFixed(3)} 1`}
        transform="rotate(-90)"
      />
    </g>
  )
}

function ServerMark({ server, box, isChosen }: { server: Seen; box: Seat; isChosen: boolean }) {
  const { name, s, isUp, timeLeft } = server
  const { radius } = box
  const role = displayedRole(server)
  // The name stays at the same height whether or not there is a second line below it.
  const hasTwoLines = radius >= 28
  const below = hasTwoLines && (role === 'leader' ? 'leads' : timeLeft && `${timeLeft.ms} ms`)
  const size = radius > 20 && name.length < 4 ? 17 : 13
  const corner = radius * 0.74
  return (
    <g
      className={styles.node}
      transform={`translate(${formatSvgPoint(box)})`}
      textAnchor="middle"
      data-node={name}
      data-role={role}
    >
      {isChosen && <circle className={styles.halo} r={radius + 7} />}
      {timeLeft && <TimerArc radius={radius + 2} part={timeLeft.part} />}
      <circle className={styles.body} r={radius - 2} />
      <text className={styles.strong} fontSize={size} y={hasTwoLines ? -3 : size * 0.35}>
        {fitText(name, 2 * radius, size)}
      </text>
      {below && <text y={13}>{below}</text>}
      {!isUp && (
        <path
          className={styles.cross}
          d={`M${corner} ${-corner}${s.isPaused ? 'm0 -8v11m6 0v-11' : 'm-3 -7l10 10m0 -10l-10 10'}`}
        />
      )}
      {isCampaigning(server) &&
        configurationVoters(server.configuration).map((voter, i, { length }) => (
          <circle
            key={voter}
            className={s.votes.includes(voter) ? styles.vote : styles.noVote}
            cx={10 * i - Math.min(5 * (length - 1), box.x)}
            cy={radius + 12}
            r={3.5}
          />
        ))}
    </g>
  )
}
