import type { StackLayerView } from './layerLens.ts'
import type { LoadedRun } from './session/openRun.ts'
import { getRunOfMainSession } from './session/session.ts'
import { mainView } from './view.ts'

/**
 * Returns the run as the user sees it. In a run that combines several systems, the user can open one of them (a layer,
 * such as HDFS). The result then has only that layer's steps, messages and pseudocode.
 */
export function getVisibleRun(): LoadedRun | undefined {
  const opened = getRunOfMainSession()
  return opened && (mainView.getState().lens?.project(opened) ?? opened)
}

/**
 * Shows only one system (layer) of a run that combines several, or the whole run if `lens` is undefined. Clears the
 * selected node, the followed word and the open question, because they may not exist in the new view.
 */
export function setVisibleStackLayer(lens: StackLayerView | undefined): void {
  if (lens !== mainView.getState().lens)
    mainView.setState({ lens, selected: undefined, followedWord: undefined, posedQuestion: undefined })
}
