import { Play } from 'lucide-react'
import { use, useState } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { MapReduceConfig, MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { mapReducePreconditionErrors } from '../../../protocols/mapreduce/preconditions.ts'
import { prerecordedOutputLines, splitAtFirstTab } from '../../../protocols/mapreduce/recorded/replay.ts'
import { prerecordedJobOf, prerecordedJobsOf } from '../../../protocols/mapreduce/recorded/schema.ts'
import { readJobOutput } from '../../../protocols/mapreduce/result.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER, type MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { useFollowedWord } from '../../../store/view.ts'
import { ActionForm } from '../../../ui/controls/ActionForm.tsx'
import { choiceField, integerField } from '../../../ui/controls/actionFields.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { CrashOrRecoverEntry } from '../../../ui/controls/CrashOrRecoverEntry.tsx'
import { FaultActions } from '../../../ui/controls/FaultActions.tsx'
import { CloseMoreActionsMenuContext, MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { Popup } from '../../../ui/menus/Popup.tsx'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import { WordToFollowPicker } from '../follow-word/FollowedWordPane.tsx'
import { useNounForJobKeys } from '../follow-word/useNounForJobKeys.ts'
import { JobEditorButton } from '../functions/JobEditorButton.tsx'
import { listWorkerNames } from '../model/jobViewModel.ts'
import { findClientState, hdfsBlocksByFile } from '../model/nodeStates.ts'
import { isWordCountJob, urlSegmentForJobOutput, urlSegmentForWordCountJob } from '../pages/word-counts/inputUrl.ts'
import { PrerecordedJobCommandsPopup } from '../recorded/PrerecordedJobCommandsPopup.tsx'
import { useMapReduceScenario } from '../typedRun.ts'
import { InputTextMenu } from './InputTextMenu.tsx'
import { DEFAULT_SLOWDOWN_FACTOR } from './nodeActions.ts'

export interface HadoopActionBarProps {
  world: World<MapReduceState>
  selected: Address | undefined
}

/** The buttons under the job figure. They inject faults at the current step, run the job, or edit the scenario. */
export function JobActionBar({ world, selected }: HadoopActionBarProps) {
  const live = listWorkerNames(world).filter((name) => isNodeUp(world, name))
  const files = Object.keys(hdfsBlocksByFile(world))
  const client = findClientState(world)
  const hasJob = client !== undefined && client.input.length > 0
  const scenario = useMapReduceScenario()
  const recorded = scenario && prerecordedJobOf(scenario.config)
  const canSubmit = mapReducePreconditionErrors({ do: 'submit' }, world).length === 0
  const workerField = choiceField('node', 'Worker', live, selected)
  const faultControls = live.length > 0 && (
    <FaultActions>
      <ActionForm label="Crash a worker" fields={[workerField]} onSubmit={{ do: 'crash' }} />
      <ActionForm
        label="Slow down a worker"
        fields={[workerField, integerField('factor', 'Slowdown factor', [1, 100], DEFAULT_SLOWDOWN_FACTOR)]}
        onSubmit={{ do: 'slow' }}
      />
    </FaultActions>
  )
  // In a challenge, the user must reach the goal by injecting faults. So the fault buttons replace the button that
  // edits the input text.
  const isChallenge = scenario?.goal !== undefined
  const inputControl = scenario && needsNamedFiles(scenario.config) ? <JobEditorButton /> : <InputTextMenu />
  return (
    <ActionBar layerActions={<FollowWordMenu />}>
      {isChallenge
        ? faultControls
        : hasJob && (
            <>
              {recorded && !(recorded.python ?? recorded.program) ? (
                <PrerecordedJobCommandsPopup job={recorded} />
              ) : (
                inputControl
              )}
              <FollowWordMenu />
            </>
          )}
      {canSubmit && (
        <Button onClick={() => performAction({ do: 'submit' })}>
          <Play size={15} />
          Run the job
        </Button>
      )}
      {hasJob && (recorded || client.phase === 'done') && scenario && (
        <Button
          onClick={() => {
            location.hash = `/mapreduce/result/${resultPathOf(scenario, world)}`
          }}
        >
          Show the result
        </Button>
      )}
      <MoreActionsMenu>
        {isChallenge ? <FollowWordMenu /> : faultControls}
        {files.length > 0 && (
          <ActionForm
            label="Read a file"
            fields={[
              choiceField('file', 'File', files),
              integerField('offset', 'Offset (bytes)', [0, 20_000_000], 0),
              integerField('length', 'Length (bytes)', [1, 20_000_000], 16),
            ]}
            onSubmit={{ do: 'read', client: MAPREDUCE_CLIENT }}
          />
        )}
        {hasJob && !recorded && <JobEditorButton />}
      </MoreActionsMenu>
      <CrashOrRecoverEntry world={world} node={MAPREDUCE_MASTER} name="the master" />
    </ActionBar>
  )
}

/**
 * Whether the job's functions may depend on file names. If so, the "Edit the text" button is hidden, because it would
 * join all input files into one.
 */
function needsNamedFiles(config: MapReduceConfig): boolean {
  return config.job !== 'wordcount' && config.input !== undefined && 'files' in config.input
}

/**
 * Returns the URL segment for the result page. A word count links to its input text, so that the page can show where
 * each word occurs. Any other job links to its output pairs. A recorded job's output is known at every step.
 */
function resultPathOf(scenario: MapReduceScenario, world: World<MapReduceState>): string {
  if (isWordCountJob(scenario.config)) return urlSegmentForWordCountJob(scenario)
  const recorded = prerecordedJobsOf(scenario.config).at(-1)
  const files = recorded
    ? prerecordedOutputLines(recorded).map((lines, reducer) => ({ reducer, pairs: lines.map(splitAtFirstTab) }))
    : readJobOutput(world)
  const pairs = files.flatMap(({ reducer, pairs }) => pairs.map(([key, value]) => [reducer, key, value] as const))
  return urlSegmentForJobOutput(scenario.title, pairs)
}

/** A popup in which the user picks a word to follow through the job. */
function FollowWordMenu() {
  const [open, setOpen] = useState(false)
  const followed = useFollowedWord()
  const noun = useNounForJobKeys()
  const closeMenu = use(CloseMoreActionsMenuContext)
  // The word that was followed when the popup opened.
  const [wordAtOpening, setWordAtOpening] = useState(followed)
  const [before, setBefore] = useState(followed)
  if (before !== followed) {
    setBefore(followed)
    setOpen(false)
  }
  return (
    <Popup
      open={open}
      onOpenChange={(isOpen) => {
        setOpen(isOpen)
        if (isOpen) setWordAtOpening(followed)
      }}
      // A menu around this popup would hide the chosen word in the figure.
      onCloseAutoFocus={() => followed !== wordAtOpening && closeMenu?.()}
      aria-label={`Choose a ${noun} to follow`}
      trigger={<Button>Follow a {noun}</Button>}
    >
      <WordToFollowPicker />
    </Popup>
  )
}
