import { useLayoutEffect, useRef } from 'react'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { formatResources, NO_RESOURCES, sumResources } from '../../../protocols/mesos/resources.ts'
import type { MesosWorld } from '../../../protocols/mesos/world.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { AgentResourceBars } from '../components/AgentResourceBars.tsx'
import { layOutAgentsWithLargeBars } from '../layout/stageLayout.ts'
import {
  closeOfferAnswerEditor,
  editUnsentOfferAnswer,
  getUnusedOfferedResources,
  type OfferAnswerEditorPartProps,
  previewTaskPlacement,
} from './draft.ts'
import styles from './OfferAnswerEditor.module.css'
import { buildOfferedAgentShapes, getResourceBarScale, type ResourceBarScale } from './previewShapes.ts'

/** The minimum width per agent, in pixels. If the agents do not fit, the row scrolls. */
const MIN_COLUMN_WIDTH = 78
/** The space between an agent's bars and its frame, in pixels. */
const AGENT_PADDING = 8
/** In a drawing taller than this many pixels, the labels "CPU" and "GB" below the bars get more space. */
const MIN_HEIGHT_FOR_WIDE_CAPTIONS = 190

interface OfferedAgentsProps extends OfferAnswerEditorPartProps {
  world: MesosWorld
  zoom: number
  onPlace(task: string, agent: string): void
  /** Reports the scale of the bars, so that tasks can be drawn to the same scale. */
  onScale(scale: ResourceBarScale): void
}

/** Draws the offered agents as bars. Each agent is a drop target for tasks. */
export function OfferedAgentDropTargets({ world, answer, draft, zoom, onPlace, onScale }: OfferedAgentsProps) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const { offered, framework } = answer
  const names = [...offered.keys()]
  const total = (agent: string) => leadingMasterState(world).agents[agent]?.total ?? NO_RESOURCES
  const width = Math.max(size?.width ?? 0, names.length * MIN_COLUMN_WIDTH * zoom)
  const height = size?.height ?? 0
  const positions = layOutAgentsWithLargeBars(
    names.map((name) => ({ name, total: total(name) })),
    { x: 2 * AGENT_PADDING, y: 10 * zoom, width: width - 2 * AGENT_PADDING, height: height - 14 * zoom },
    zoom,
    height > MIN_HEIGHT_FOR_WIDE_CAPTIONS * zoom ? 'wide' : 'narrow',
  )
  useLayoutEffect(() => onScale(getResourceBarScale(positions, total)))
  const left = getUnusedOfferedResources(answer, draft.places)
  const { held } = draft
  const column = (width - 2 * AGENT_PADDING) / names.length
  return (
    <div className={styles.offer}>
      <div className={styles.trayHead}>
        <p className={styles.title}>
          <b>Offer to {framework}</b> {formatResources(sumResources([...offered.values()]))}
        </p>
        <Button weight="quiet" onClick={closeOfferAnswerEditor}>
          Back to the cluster
        </Button>
      </div>
      <div ref={box} className={styles.agents}>
        {size && (
          <>
            <svg width={width} height={height} aria-hidden="true">
              {buildOfferedAgentShapes(world, answer, draft, positions, zoom).map((shape) => (
                <AgentResourceBars key={shape.name} mark={shape} layout={{ large: true, zoom }} />
              ))}
            </svg>
            {names.map((name, i) => {
              const isPossible = held !== undefined && previewTaskPlacement(answer, draft.places, held, name).isPossible
              const handleEnter = () => held !== undefined && editUnsentOfferAnswer({ over: name })
              const handleLeave = () => editUnsentOfferAnswer({ over: undefined })
              return (
                <button
                  key={name}
                  type="button"
                  className={styles.agent}
                  style={{ left: AGENT_PADDING + i * column, width: column - AGENT_PADDING }}
                  data-agent={name}
                  data-fits={held === undefined ? undefined : isPossible}
                  // The Tab key always reaches the first agent, so that keyboard users can scroll to the other agents.
                  tabIndex={isPossible || i === 0 ? 0 : -1}
                  aria-disabled={!isPossible}
                  aria-label={`${held === undefined ? 'Agent ' : `Place ${held} on agent `}${name}: ${formatResources(left.get(name) ?? NO_RESOURCES)} available`}
                  onPointerEnter={handleEnter}
                  onPointerLeave={handleLeave}
                  onFocus={handleEnter}
                  onBlur={handleLeave}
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
