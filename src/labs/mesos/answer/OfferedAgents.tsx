import { useLayoutEffect, useMemo, useRef } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { formatResources, NO_RESOURCES, sumResources } from '../../../protocols/mesos/resources.ts'
import type { MesosState } from '../../../protocols/mesos/state.ts'
import { Button } from '../../../ui/Button.tsx'
import { useElementSize } from '../../../ui/useSize.ts'
import { largeAgents } from '../drawing/layout.ts'
import { AgentBars } from '../figure/AgentBars.tsx'
import { allIdentities } from '../identity.ts'
import type { OpenAnswer } from '../picture/answers.ts'
import styles from './AnswerSheet.module.css'
import { agentPictures, type Scale, scaleOf } from './agentPictures.ts'
import { changeDraft, type Draft, effectOf, leaveAnswer, leftOf } from './draft.ts'

/** The minimum width per agent, in pixels. If the agents do not fit, the row scrolls. */
const LEAST_COLUMN = 78
/** The space between an agent's bars and its frame, in pixels. */
const EDGE = 8
/** Above this height, the unit captions below the bars get their full spacing. */
const ROOMY = 190

/** Draws the offered agents as bars. Each agent is a drop target for tasks. */
export function OfferedAgents({
  world,
  answer,
  draft,
  zoom,
  onPlace,
  onScale,
}: {
  world: World<MesosState>
  answer: OpenAnswer
  draft: Draft
  zoom: number
  onPlace(task: string, agent: string): void
  /** Reports the scale of the bars, so that tasks can be drawn to the same scale. */
  onScale(scale: Scale): void
}) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const { offered, framework } = answer
  const names = useMemo(() => [...offered.keys()], [offered])
  const identities = useMemo(() => allIdentities(world), [world])
  const total = (agent: string) => leadingMasterState(world).agents[agent]?.total ?? NO_RESOURCES
  const width = Math.max(size?.width ?? 0, names.length * LEAST_COLUMN * zoom)
  const height = size?.height ?? 0
  const places = largeAgents(
    names.map((name) => ({ name, total: total(name) })),
    { x: 2 * EDGE, y: 10 * zoom, width: width - 2 * EDGE, height: height - 14 * zoom },
    zoom,
    height > ROOMY * zoom ? 'wide' : 'narrow',
  )
  useLayoutEffect(() => onScale(scaleOf(places, total)))
  const left = leftOf(answer, draft.places)
  const { held } = draft
  const column = (width - 2 * EDGE) / names.length
  return (
    <div className={styles.offer}>
      <div className={styles.trayHead}>
        <p className={styles.title}>
          <b>Offer to {framework}</b> {formatResources(sumResources([...offered.values()]))}
        </p>
        <Button weight="quiet" onClick={leaveAnswer}>
          Back to the cluster
        </Button>
      </div>
      <div ref={box} className={styles.agents}>
        {size && (
          <>
            <svg width={width} height={height} aria-hidden="true">
              {agentPictures(world, answer, draft, places, identities, zoom).map((mark) => (
                <AgentBars key={mark.name} mark={mark} layout={{ large: true, zoom }} />
              ))}
            </svg>
            {names.map((name, i) => {
              const isPossible = held !== undefined && effectOf(answer, draft.places, held, name).isPossible
              const hold = () => held !== undefined && changeDraft({ over: name })
              const release = () => changeDraft({ over: undefined })
              return (
                <button
                  key={name}
                  type="button"
                  className={styles.agent}
                  style={{ left: EDGE + i * column, width: column - EDGE }}
                  data-agent={name}
                  data-fits={held === undefined ? undefined : isPossible}
                  // The first agent is always a tab stop, so that keyboard users can scroll to the others.
                  tabIndex={isPossible || i === 0 ? 0 : -1}
                  aria-disabled={!isPossible}
                  aria-label={`${held === undefined ? 'Agent ' : `Place ${held} on agent `}${name}: ${formatResources(left.get(name) ?? NO_RESOURCES)} available`}
                  onPointerEnter={hold}
                  onPointerLeave={release}
                  onFocus={hold}
                  onBlur={release}
                  onClick={() => held !== undefined && isPossible && onPlace(held, name)}
                />
              )
            })}
          </>
        )}
      </div>
    </div>
  )
}
