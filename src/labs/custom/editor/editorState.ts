import { create } from 'zustand'
import type { Scenario, ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import type { ProtocolDraft } from './protocolDrafts.ts'

export interface ProtocolEditorState {
  /** The example and the code of the run that the editor belongs to. */
  readonly example: string | undefined
  readonly runSource: string | undefined
  readonly text: string
  /** The draft that `text` is saved in. Undefined until the user types. */
  readonly draft: ProtocolDraft | undefined
  readonly isDraftSaved: boolean
  /** Whether another tab typed `text`. Only that tab saves it, because it may have newer text already. */
  readonly isFromOtherTab: boolean
  /** The reason why `text` does not run. */
  readonly error: UserCodeError | undefined
  /**
   * Set if an edit left out actions that name a missing node or command. The next edit tries `all` actions again,
   * because the user may be halfway through retyping a name.
   */
  readonly leftOut: { readonly of: Scenario; readonly all: readonly ScenarioAction[] } | undefined
}

export const useProtocolEditor = create<ProtocolEditorState>()(() => ({
  example: undefined,
  runSource: undefined,
  text: '',
  draft: undefined,
  isDraftSaved: true,
  isFromOtherTab: false,
  error: undefined,
  leftOut: undefined,
}))
