import type { ProtocolLayerView } from './layerLens.ts'
import type { LoadedRun } from './session/openRun.ts'
import { useSession } from './session/session.ts'
import { useView } from './view.ts'

/**
 * Returns the run as it is shown. If a layer is open, the result has that layer's stops, messages and lines of code.
 */
export function getVisibleRun(): LoadedRun | undefined {
  const { opened } = useSession.getState()
  return opened && (useView.getState().lens?.project(opened) ?? opened)
}

/**
 * Opens a layer, or returns to the whole run if `lens` is undefined. Clears the selection and the question, because
 * names differ between layers.
 */
export function setActiveProtocolLayer(lens: ProtocolLayerView | undefined): void {
  if (lens !== useView.getState().lens)
    useView.setState({ lens, selected: undefined, followedWord: undefined, posedQuestion: undefined })
}
