import { FolderOpen, ListChecks, Pencil, Table2, Target } from 'lucide-react'
import { setPredictMode } from '../../features/predict/quizControls.ts'
import { openBuiltInScenario } from '../routing/links.ts'
import { openNewScenario } from '../routing/newScenario.ts'
import { openFilePicker } from '../routing/scenarioFiles.ts'

function startPredicting(): void {
  setPredictMode(true)
  openBuiltInScenario('chord', 'chord-lookup-37')
}

/** List items for the activities besides watching a run, such as practice problems and challenges. */
export function LearningActivityLinks() {
  return (
    <>
      <li>
        <a href="#/practice" data-activity="practice">
          <ListChecks size={20} />
          <b>Practice</b>
          <small>Solve exam-style problems.</small>
        </a>
      </li>
      <li>
        <button type="button" onClick={startPredicting} data-activity="predict">
          <Pencil size={20} />
          <b>Predict</b>
          <small>Guess the next step.</small>
        </button>
      </li>
      <li>
        <a href="#/quorum/quorum-challenge-stale" data-activity="challenge">
          <Target size={20} />
          <b>Solve a challenge</b>
          <small>Cause a stale read yourself.</small>
        </a>
      </li>
      <li>
        <button
          type="button"
          onClick={() => void openNewScenario({ blankScenario: 'chord-new' })}
          data-activity="build"
        >
          <Table2 size={20} />
          <b>Build your own ring</b>
          <small>Choose the nodes and keys.</small>
        </button>
      </li>
      <li>
        <button type="button" onClick={openFilePicker} data-activity="open">
          <FolderOpen size={20} />
          <b>Open a file</b>
          <small>Run a scenario or count words.</small>
        </button>
      </li>
    </>
  )
}
