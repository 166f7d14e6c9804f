import { useLayoutEffect } from 'react'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { NO_RESOURCES, sumResources } from '../../../protocols/mesos/resources.ts'
import type { MesosWorld } from '../../../protocols/mesos/world.ts'
import { createFigureSpace } from '../../../scene/graphics/figureSpace.ts'
import { padRect } from '../../../scene/graphics/geometry.ts'
import { useView } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { useMeasuredSize } from '../../../ui/hooks/useElementSize.ts'
import { FigureHtmlBox, FigureSpaceContext } from '../../../ui/marks/FigureHtmlBox.tsx'
import { useFigureArea } from '../../../ui/stage/zoom/figureZoom.ts'
import { MesosAgentCard } from '../components/MesosAgentCard.tsx'
import { layOutAgentCards } from '../layout/agentCards.ts'
import { buildAgentContents, findInputFileReader, getAgentInputFiles } from '../layout/nodeShapes.ts'
import type { ResourceCellScale } from '../layout/resourceCells.ts'
import { getAllFrameworkStyles } from '../model/frameworkStyle.ts'
import { formatResourcesInWords } from '../text.ts'
import {
  closeOfferAnswerEditor,
  editUnsentOfferAnswer,
  getUnusedOfferedResources,
  getWaitingTask,
  type OfferAnswerEditorPartProps,
  previewPlacementOfDraggedTask,
  previewTaskPlacement,
} from './draft.ts'
import styles from './OfferAnswerEditor.module.css'

/** The minimum size of an agent's card. If the cards do not fit, they scroll sideways. */
const MIN_CARD_SIZE = { width: 250, height: 84 } as const
/** The space between an agent's card and the outline of its drop target. */
const AGENT_PADDING = 5

interface OfferedAgentsProps extends OfferAnswerEditorPartProps {
  world: MesosWorld
  onPlace(task: string, agent: string): void
  /** Reports the size of the cells, so that tasks can be drawn with the same cells. */
  onScale(scale: ResourceCellScale | undefined): void
}

/** Draws the offered agents as they would look if the answer were sent now. Each agent is a drop target for tasks. */
export function OfferedAgentDropTargets({ world, answer, draft, onPlace, onScale }: OfferedAgentsProps) {
  const [box, size] = useMeasuredSize()
  const showsExecutors = useView((view) => view.toggles.executors !== false)
  const { offered, framework } = answer
  const names = [...offered.keys()]
  const total = (agent: string) => leadingMasterState(world).agents[agent]?.total ?? NO_RESOURCES
  const area = useFigureArea(size)
  const space = createFigureSpace(area.box, area.textScale)
  const { height } = space
  const columns = Math.ceil(names.length / Math.max(1, Math.floor(height / MIN_CARD_SIZE.height)))
  const width = Math.max(space.width, columns * MIN_CARD_SIZE.width)
  const places = layOutAgentCards(
    names.map((name) => ({ name, total: total(name) })),
    padRect({ x: 0, y: 0, width, height }, -AGENT_PADDING),
    columns,
  )
  useLayoutEffect(() => onScale(size && places[0]?.scale))
  const { held, over } = draft
  const isPreviewing = held && over && previewPlacementOfDraggedTask(answer, draft)?.isPossible
  const previewed = isPreviewing ? { ...draft.places, [held]: over } : draft.places
  const left = getUnusedOfferedResources(answer, draft.places)
  const unused = getUnusedOfferedResources(answer, previewed)
  const [identities, files] = [getAllFrameworkStyles(world), getAgentInputFiles(world)]
  const cards = places.map((place) => {
    const { name } = place
    const tasks = Object.keys(previewed)
      .filter((task) => previewed[task] === name)
      .map((task) => ({ ...getWaitingTask(answer, task), framework, task, attempt: 0 }))
    const contents = buildAgentContents(world, name, identities, tasks, unused.get(name) ?? NO_RESOURCES)
    const agent = {
      ...contents,
      cells: contents.cells.map((cell) => ({ identity: identities.get(framework), ...cell })),
      name,
      place,
      status: 'member',
      showsTasks: true,
      active: name === over,
      file: files.get(name),
      fileReader: findInputFileReader(world, name, identities),
    } as const
    return <MesosAgentCard key={name} agent={showsExecutors ? agent : { ...agent, executors: undefined }} />
  })
  return (
    <div className={styles.offer}>
      <div className={styles.trayHead}>
        <p className={styles.title}>
          <b>Offer to {framework}</b> {formatResourcesInWords(sumResources([...offered.values()]))}
        </p>
        <Button weight="quiet" onClick={closeOfferAnswerEditor}>
          Back to the cluster
        </Button>
      </div>
      <div ref={box} className={styles.agents}>
        {size && (
          <FigureSpaceContext value={space}>
            <FigureHtmlBox rect={{ x: 0, y: 0, width, height }}>
              <svg width={width} height={height} aria-hidden="true">
                {cards}
              </svg>
              {places.map(({ name, box: card }, i) => {
                const { x, y, ...targetSize } = padRect(card, AGENT_PADDING - 1)
                const isPossible =
                  held !== undefined && previewTaskPlacement(answer, draft.places, held, name).isPossible
                const handleEnter = () => held !== undefined && editUnsentOfferAnswer({ over: name })
                const handleLeave = () => editUnsentOfferAnswer({ over: undefined })
                return (
                  <button
                    key={name}
                    type="button"
                    className={styles.agent}
                    style={{ left: x, top: y, ...targetSize }}
                    data-agent={name}
                    data-fits={held === undefined ? undefined : isPossible}
                    // The Tab key always reaches the first agent, so that keyboard users can scroll to the other agents.
                    tabIndex={isPossible || i === 0 ? 0 : -1}
                    aria-disabled={!isPossible}
                    aria-label={`${held === undefined ? 'Agent ' : `Place ${held} on agent `}${name}: ${formatResourcesInWords(left.get(name) ?? NO_RESOURCES)} available`}
                    onPointerEnter={handleEnter}
                    onPointerLeave={handleLeave}
                    onFocus={handleEnter}
                    onBlur={handleLeave}
                    onClick={() => held !== undefined && isPossible && onPlace(held, name)}
                  />
                )
              })}
            </FigureHtmlBox>
          </FigureSpaceContext>
        )}
      </div>
    </div>
  )
}
