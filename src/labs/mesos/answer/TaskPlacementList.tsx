import { Button } from '../../../ui/controls/Button.tsx'
import { formatResourcesInWords } from '../text.ts'
import {
  closeOfferAnswerEditor,
  editUnsentOfferAnswer,
  type OfferAnswerEditorPartProps,
  previewTaskPlacement,
} from './draft.ts'
import styles from './OfferAnswerEditor.module.css'

/** The maximum number of agent buttons per task. Agents on which the task fits come first. */
const MAX_AGENTS = 12

/** Lists the tasks with a button for each agent. Used when there is no space to draw the offer. */
export function TaskPlacementList({ answer, draft, labelOf }: OfferAnswerEditorPartProps) {
  const { places } = draft
  return (
    <div className={styles.list}>
      <div className={styles.listHead}>
        <h2>Choose an agent for each task</h2>
        <Button weight="quiet" onClick={closeOfferAnswerEditor}>
          Back
        </Button>
      </div>
      <ul>
        {answer.waiting.map(([task, needs]) => {
          const choices = [...answer.offered.keys()].map((agent) => ({
            agent,
            isPossible: previewTaskPlacement(answer, places, task, agent).isPossible,
          }))
          const shown = choices.sort((a, b) => Number(b.isPossible) - Number(a.isPossible)).slice(0, MAX_AGENTS)
          return (
            <li key={task}>
              <span>
                <b>{labelOf(task)}</b> {formatResourcesInWords(needs)}
                {needs.prefers.length > 0 && `, input on ${needs.prefers.join(', ')}`}
              </span>
              <span className={styles.agentChoices} role="group" aria-label={`Agent for ${task}`}>
                {shown.map(({ agent, isPossible }) => (
                  <button
                    key={agent}
                    type="button"
                    aria-pressed={places[task] === agent}
                    disabled={!isPossible}
                    onClick={() => {
                      const { [task]: before, ...others } = places
                      editUnsentOfferAnswer({ places: before === agent ? others : { ...others, [task]: agent } })
                    }}
                  >
                    {agent}
                  </button>
                ))}
              </span>
            </li>
          )
        })}
      </ul>
    </div>
  )
}
