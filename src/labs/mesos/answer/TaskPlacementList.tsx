import { useState } from 'react'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { frameworkStateOf, type MesosWorld } from '../../../protocols/mesos/world.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import type { OfferOpenToUser } from '../model/openOffers.ts'
import { formatResourcesInWords } from '../text.ts'
import { type DraftTaskPlacements, placeRemainingTasks, previewTaskPlacement } from './draft.ts'
import { createTaskLabeler, narrateTaskPlacement } from './narration.ts'
import styles from './TaskPlacementList.module.css'

/** The maximum number of agent buttons per task. In a larger offer, agents on which the task fits come first. */
const MAX_AGENTS = 12

interface TaskPlacementListProps {
  world: MesosWorld
  answer: OfferOpenToUser
  places: DraftTaskPlacements
  onChange(places: DraftTaskPlacements): void
}

/** Places tasks without dragging: each waiting task has a button for each offered agent. */
export function TaskPlacementList({ world, answer, places, onChange }: TaskPlacementListProps) {
  const [refusal, setRefusal] = useState<string>()
  const labelOf = createTaskLabeler(world, answer.framework)
  const choose = (task: string, agent: string, isPossible: boolean) => {
    const { [task]: before, ...others } = places
    setRefusal(isPossible ? undefined : sentenceToText(narrateTaskPlacement(answer, places, task, agent, labelOf)))
    if (isPossible) onChange(before === agent ? others : { ...others, [task]: agent })
  }
  return (
    <div className={styles.list}>
      <p>Choose an agent for each task, or drag the tasks in the figure.</p>
      <ul>
        {answer.waiting.map(([task, needs]) => {
          const choices = [...answer.offered.keys()].map((agent) => ({
            agent,
            isPossible: previewTaskPlacement(answer, places, task, agent).isPossible,
          }))
          if (choices.length > MAX_AGENTS) choices.sort((a, b) => Number(b.isPossible) - Number(a.isPossible))
          return (
            <li key={task}>
              <span>
                <b>{labelOf(task)}</b> {formatResourcesInWords(needs)}
                {needs.prefers.length > 0 && `, input on ${needs.prefers.join(', ')}`}
              </span>
              <span className={styles.choices} role="group" aria-label={`Agent for ${task}`}>
                {choices.slice(0, MAX_AGENTS).map(({ agent, isPossible }) => (
                  <Button
                    key={agent}
                    {...(places[task] === agent && { weight: 'solid' })}
                    aria-pressed={places[task] === agent}
                    data-fits={isPossible}
                    onClick={() => choose(task, agent, isPossible)}
                  >
                    {agent}
                  </Button>
                ))}
              </span>
            </li>
          )
        })}
      </ul>
      {refusal && <p role="alert">{refusal}</p>}
      <Button onClick={() => onChange(placeRemainingTasks(answer, places, frameworkStateOf(world, answer.framework)))}>
        Place automatically
      </Button>
    </div>
  )
}
