import { create } from 'zustand'
import type { Scenario, ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import type { ProtocolDraft } from './protocolDrafts.ts'

export interface ProtocolEditorState {
  /** The name of the built-in scenario that the edited run comes from. */
  readonly example?: string
  /** The code of the open run. `text` differs from it while an edit has not run yet. */
  readonly runSource?: string
  readonly text: string
  /** The draft that `text` is saved in. Undefined until the user types. */
  readonly draft?: ProtocolDraft
  readonly isDraftSaved: boolean
  /**
   * Whether `text` was typed in another browser tab. This tab then does not save the text, because the other tab may
   * already have a newer version.
   */
  readonly isFromOtherTab: boolean
  /** The reason why `text` does not run. */
  readonly error?: UserCodeError
  /**
   * Present if an edit removed a node or command, so that the scenario's actions for it had to be left out. `of` is the
   * scenario without these actions, and `all` is the original list of actions. The next edit starts from the original
   * list, because the user may be halfway through retyping a name.
   */
  readonly leftOut?: { readonly of: Scenario; readonly all: readonly ScenarioAction[] }
}

export const useProtocolEditorState = create<ProtocolEditorState>()(() => ({
  text: '',
  isDraftSaved: true,
  isFromOtherTab: false,
}))
