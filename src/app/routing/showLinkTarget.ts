import type { Recording } from '../../engine/record/recording.ts'
import { findStepByEventHash } from '../../engine/run/eventHash.ts'
import { haveSameJsonText } from '../../engine/text/canonical.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { readLinkPosition } from '../../loading/readLinkPosition.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { setVisibleStackLayer } from '../../store/activeLayer.ts'
import {
  NOTICE_UNTIL_PAGE_CHANGES,
  NOTICE_UNTIL_STEP_CHANGES,
  showErrorNotice,
  showInfoNotice,
} from '../../store/notices.ts'
import { isSteppingByKeySteps, jumpToStep, stopPlayback } from '../../store/player/player.ts'
import {
  applySteppingModeFromLink,
  goToFirstKeyStepWhenReady,
  showRunInDefaultSteppingMode,
  whenRunMeetsCondition,
} from '../../store/player/steppingMode.ts'
import type { SessionSnapshot } from '../../store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import { resolveLink } from '../../store/url/resolveLink.ts'
import { mainView, showPageInMainView } from '../../store/view.ts'
import { isInLecture } from '../lecture/lectureStore.ts'
import { showConversionNotices } from './conversionNotices.ts'
import type { LinkOpeningError, LinkTarget } from './linkTarget.ts'
import { openScenario, showScenarioWarnings } from './openScenario.ts'
import { finishNavigation } from './pendingNavigation.ts'

export interface LinkNavigationResult {
  /**
   * True if the link was made by an earlier version of the app, and its step has a different number in this version.
   */
  readonly hasMoved: boolean
}

/**
 * Shows the run and step that a link points to. If the run is already open, only moves to that branch and step. If the
 * link is invalid, returns the error and changes nothing.
 *
 * @param applyIfCurrent runs the given update unless a later navigation has started, and returns whether it did.
 */
export async function showLinkTarget(
  target: LinkTarget,
  applyIfCurrent: (show: () => void) => boolean,
): Promise<LinkNavigationResult | LinkOpeningError> {
  const { link, source, scenario } = target
  const matchesTarget = (state: SessionSnapshot) => isInSnapshot(target, state)
  const { opened, undoHistory } = mainSession.getState()
  const isOpen = opened !== undefined && matchesTarget(opened)
  const isInUndoHistory =
    opened && undoHistory.entries.some(({ before, after }) => matchesTarget(before) || matchesTarget(after))
  const place =
    isOpen || isInUndoHistory
      ? { ...(await readLinkPosition(link, scenario, source.builtIn)), hasUnmatchedActions: false }
      : await resolveLink(link, scenario, source.builtIn)
  if ('kind' in place) return place
  const { cursor, event, hasUnmatchedActions } = place
  let opening: ReturnType<typeof openScenario> | undefined
  const showLinkedDiagram = () => mainView.setState({ logicalTime: link.logicalTime })
  const wasApplied = applyIfCurrent(() => {
    if ('tree' in place) opening = openScenario(scenario, source, place)
    else {
      stopPlayback()
      if (!isOpen) mainSession.getState().restoreSnapshot(matchesTarget)
      mainSession.getState().switchTo(link.branch)
      mainSession.getState().goTo(cursor)
      showPageInMainView(undefined)
      finishNavigation()
    }
    // Select the linked layer only if the run was opened. After a failure, the previous run is still on screen and may
    // have no layers.
    if (getRunOfMainSession()?.scenario.lab === scenario.lab) setVisibleStackLayer(target.lens)
    showLinkedDiagram()
  })
  const failedToOpen = opening !== undefined && !(await opening)
  const { recording, cursor: reached } = getRunOfMainSession() ?? {}
  if (!wasApplied || failedToOpen || recording === undefined) return { hasMoved: false }
  const hasUserInput = source.builtIn === undefined || link.branches.length > 0
  if (opening !== undefined && hasUserInput) {
    showConversionNotices(target)
    void showScenarioWarnings()
  }
  const found = await findLinkedStep(event, cursor, recording)
  const now = getRunOfMainSession()
  // The user has opened another run in the meantime, so show no notice.
  if (now?.recording !== recording) return { hasMoved: false }
  if (found !== undefined && found !== cursor && now.cursor === reached)
    applyIfCurrent(() => mainSession.getState().goTo(found))
  await setMode(target)
  // Moving to the linked step may have reset the diagram to the settings of a key step.
  if (link.logicalTime !== undefined) applyIfCurrent(showLinkedDiagram)
  if (found === undefined || hasUnmatchedActions) notifyRunChanged(found === undefined ? cursor : undefined)
  else if (found > recording.length) notifyStepMissing(found)
  return { hasMoved: place.wasUpgraded && found !== undefined && found !== link.cursor }
}

async function setMode({ link, hasStep }: LinkTarget): Promise<void> {
  if (hasStep) return applySteppingModeFromLink(link.pace)
  // Normally the run chooses its default stepping mode. Keep the current mode instead during a lecture, or if the user
  // is presenting in Key steps mode.
  const isPresentingKeySteps = mainView.getState().presenting && isSteppingByKeySteps()
  return isInLecture() || isPresentingKeySteps ? goToFirstKeyStepWhenReady() : showRunInDefaultSteppingMode()
}

/**
 * Returns the number of the step at which the linked event occurs, waiting for the recording if necessary. Returns
 * undefined if the run has no such event. If the link names no event, returns `expected`, which may be beyond the end
 * of the run.
 */
async function findLinkedStep(
  event: string | undefined,
  expected: number,
  recording: Recording,
): Promise<number | undefined> {
  await waitUntilRecorded(recording, expected)
  if (event === undefined || event === 'x') return expected
  const found = findStepByEventHash(recording, event, expected)
  if (found !== undefined) return found
  await waitUntilRecorded(recording, Number.POSITIVE_INFINITY)
  return findStepByEventHash(recording, event, expected)
}

/** Waits until the recording reaches the step, stops, or is replaced by another run. */
function waitUntilRecorded(recording: Recording, step: number): Promise<void> {
  return whenRunMeetsCondition(
    (opened) => recording.length >= step || opened.recording !== recording || !opened.isRecording,
  )
}

/** Returns whether the snapshot has the link's scenario and all of the link's branches. */
function isInSnapshot({ link, scenario, source }: LinkTarget, state: SessionSnapshot): boolean {
  if (source.builtIn !== state.source.builtIn) return false
  if (source.builtIn === undefined && !haveSameJsonText(scenario, state.scenario)) return false
  return haveSameJsonText(link.branches, state.tree.origins.slice(0, link.branches.length))
}

/**
 * Tells the user that the run is no longer the same as when the link was created.
 *
 * @param step set only if the linked event no longer occurs. It is the step number from the link.
 */
function notifyRunChanged(step: number | undefined): void {
  const { cursor = 0, recording } = getRunOfMainSession() ?? {}
  showInfoNotice(
    'Could not reproduce the linked run exactly',
    [
      step === undefined
        ? 'Manual actions, such as a crash, may now happen at a different step.'
        : `The link points to an event that no longer occurs. You are seeing step ${recording ? formatStepNumber(recording, cursor) : cursor} instead.`,
    ],
    NOTICE_UNTIL_PAGE_CHANGES,
  )
}

function notifyStepMissing(step: number): void {
  const { length } = getRunOfMainSession() ?? { length: 0 }
  const lines = [`The run has only ${formatCount(length, 'step')}. Showing the last step instead.`]
  const action = { label: 'Go to step 0', run: () => jumpToStep(0) }
  showErrorNotice(`This run has no step ${step}`, lines, { ...NOTICE_UNTIL_STEP_CHANGES, action })
}
