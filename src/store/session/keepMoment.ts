import { findCorrespondingStep } from '../../engine/record/correspondingStep.ts'
import { NOTICE_UNTIL_STEP_CHANGES, showInfoNotice } from '../notices.ts'
import { jumpToStep } from '../player/player.ts'
import { whenRunMeetsCondition } from '../player/steppingMode.ts'
import { mainView } from '../view.ts'
import type { LoadedRun } from './openRun.ts'

interface KeptMoment {
  /** The run at the step that the user chose. */
  readonly chosen: LoadedRun
  /** The step that replaced it. Undefined while the edited run is being recorded. */
  shown?: Pick<LoadedRun, 'tree' | 'cursor'>
}

let latest: KeptMoment | undefined

/** Once the edit of the run `replaced` is recorded, moves to the moment that was on screen before the edit. */
export function keepMomentAfterEdit(replaced: LoadedRun): void {
  // Several edits in a row aim for the same moment, even if one of the runs in between lacks it.
  const { tree, cursor } = latest?.shown ?? replaced
  const kept: KeptMoment = {
    chosen: latest && tree === replaced.tree && cursor === replaced.cursor ? latest.chosen : replaced,
  }
  latest = kept
  void whenRunMeetsCondition(
    (run) => run.tree !== replaced.tree && !run.isRecording,
    (run) => {
      if (latest !== kept) return
      if (!mainView.getState().isChangingSettings) {
        latest = undefined
        return
      }
      const { step, isSameMoment } = findCorrespondingStep(kept.chosen.recording, kept.chosen.cursor, run.recording)
      kept.shown = { tree: run.tree, cursor: step }
      jumpToStep(step)
      if (!isSameMoment)
        showInfoNotice('That step no longer occurs, so the run shows an earlier step', [], {
          ...NOTICE_UNTIL_STEP_CHANGES,
          isBesideTopicLine: true,
        })
    },
  )
}
