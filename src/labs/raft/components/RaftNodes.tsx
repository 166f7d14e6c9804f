import type { Address } from '../../../engine/kernel/role.ts'
import { votersInConfiguration } from '../../../protocols/raft/log.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import type { RaftNodePositionAndSize, RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import { getRaftDisplayedRole, type RaftServerViewModel } from '../model/raftViewModel.ts'
import { isRaftServerRequestingVotes, listRaftClientRequests } from '../model/text.ts'
import styles from './figure.module.css'

interface RaftNodesProps extends RaftViewModelAndLayoutProps {
  chosen?: Address | undefined
}

/** Draws the servers with their election timers, and the clients with their latest request. */
export function RaftNodes({ model: { servers, config, frame }, layout, chosen }: RaftNodesProps) {
  const requests = listRaftClientRequests(frame)
  return (
    <>
      {servers.map((server) => (
        <ServerShape
          key={server.name}
          server={server}
          box={layout.nodes.get(server.name) as RaftNodePositionAndSize}
          isChosen={server.name === chosen}
        />
      ))}
      {config.clients.map((name) => {
        const { x, y, width, radius } = layout.nodes.get(name) as RaftNodePositionAndSize
        const last = requests.findLast(({ client }) => client === name)
        const isUp = frame.status(name) === 'up'
        const availableWidth = width - 18 - estimateTextWidth(name, 13)
        const alternatives = isUp ? (last ? [`${last.asked} ${last.answer}`, last.answer] : ['client']) : ['crashed']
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
              {alternatives.find((text) => estimateTextWidth(text, 13) <= availableWidth) ??
                truncateTextToWidth(alternatives.at(-1) as string, availableWidth, 13)}
            </text>
          </g>
        )
      })}
    </>
  )
}

export function ElectionTimerArc({ radius, part }: { radius: number; part: number }) {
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

function ServerShape({
  server,
  box,
  isChosen,
}: {
  server: RaftServerViewModel
  box: RaftNodePositionAndSize
  isChosen: boolean
}) {
  const { name, s, isUp, timeLeft } = server
  const { radius } = box
  const role = getRaftDisplayedRole(server)
  // A large circle always reserves a second line, so that the name does not move when that line appears or disappears.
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
      {timeLeft && <ElectionTimerArc radius={radius + 2} part={timeLeft.part} />}
      <circle className={styles.body} r={radius - 2} />
      <text className={styles.strong} fontSize={size} y={hasTwoLines ? -3 : size * 0.35}>
        {truncateTextToWidth(name, 2 * radius, size)}
      </text>
      {below && <text y={13}>{below}</text>}
      {!isUp && (
        <path
          className={styles.cross}
          d={`M${corner} ${-corner}${s.isPaused ? 'm0 -8v11m6 0v-11' : 'm-3 -7l10 10m0 -10l-10 10'}`}
        />
      )}
      {isRaftServerRequestingVotes(server) &&
        votersInConfiguration(server.configuration).map((voter, i, { length }) => (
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
