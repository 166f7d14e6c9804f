import { createRecord } from '../../../engine/text/collections.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { ConfiguredThreadProgram, THREAD_PROGRAMS, threadProgramSetupOf } from '../../../protocols/threads/code.ts'
import { MAX_THREAD_ROUNDS, THREAD_PROGRAM_NAMES, type ThreadsConfig } from '../../../protocols/threads/config.ts'
import { SHARED_MEMORY_ADDRESS, type SharedMemoryState } from '../../../protocols/threads/state.ts'
import { getRunBeingEdited } from '../../../store/session/editScenario.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import { editThreadsScenario, useThreadsScenario } from '../typedRun.ts'

const TITLES = createRecord(THREAD_PROGRAM_NAMES, (name) => THREAD_PROGRAMS[name].title)

/**
 * Changes the configuration and keeps the order in which the user scheduled the threads. The user's choices are tied to
 * step numbers, which the change makes invalid. They are therefore replaced by a plain list of `run` and `crash`
 * actions. Actions of removed threads are dropped.
 */
function edit(description: string, change: (config: ThreadsConfig) => ThreadsConfig): void {
  editThreadsScenario(description, (old) => {
    const recording = getRunBeingEdited()?.recording
    if (recording === undefined) return old
    const before = old.config
    const { scheduler } = recording.stateAt(SHARED_MEMORY_ADDRESS, recording.length) as SharedMemoryState
    const config = change({ ...before, scheduler })
    if (config.program !== before.program) return { ...old, config, actions: [], without: [] }
    const { threads } = ConfiguredThreadProgram.of(threadProgramSetupOf({ config }))

    // The simulator schedules a thread by firing its timer, so each timer step becomes a `run` action.
    const actions = old.actions.every(({ at_step }) => at_step === undefined)
      ? old.actions
      : recording.steps
          .filter(({ kind }) => kind === 'timer' || kind === 'crash')
          .map(({ kind, node }) => ({ do: kind === 'timer' ? 'run' : 'crash', node: node as string }))
    return {
      ...old,
      config,
      actions: actions.filter(({ node }) => node === undefined || threads.includes(node as string)),
    }
  })
}

/** Form fields for the program's parameters. A change reruns the scenario immediately. */
export function ThreadsParameters() {
  const scenario = useThreadsScenario()
  if (scenario === undefined) return null
  const setup = threadProgramSetupOf(scenario)
  const {
    variants,
    threads: { noun, min, max },
  } = THREAD_PROGRAMS[setup.program]
  return (
    <>
      <LabeledSelect
        label="Variant"
        options={variants}
        value={setup.variant}
        onChange={(variant) => edit('the variant', (old) => ({ ...old, variant }))}
      />
      <SecondarySettings>
        <LabeledSelect
          label="Program"
          options={TITLES}
          value={setup.program}
          onChange={(program) => edit('the program', ({ scheduler }) => ({ program, rounds: 1, scheduler }))}
        />
      </SecondarySettings>
      {min < max && (
        <NumberStepper
          label={capitalize(noun)}
          title={`Number of ${noun}`}
          value={setup.threads}
          min={min}
          max={max}
          onChange={(threads) => edit(noun, (old) => ({ ...old, threads }))}
        />
      )}
      {ConfiguredThreadProgram.of(setup).routines.some(({ rounds }) => rounds !== undefined) && (
        <NumberStepper
          label="Rounds"
          title="How many times each thread repeats its work"
          value={setup.rounds}
          max={MAX_THREAD_ROUNDS}
          onChange={(rounds) => edit('rounds', (old) => ({ ...old, rounds }))}
        />
      )}
      <SecondarySettings>
        <SeedStepper />
      </SecondarySettings>
    </>
  )
}
