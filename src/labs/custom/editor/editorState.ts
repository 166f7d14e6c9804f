import { create } from 'zustand'
import type { Scenario, ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import type { ProtocolDraft } from './protocolDrafts.ts'

export interface ProtocolEditorState {
  /** `example` and `runSource` identify the run that is being edited: its built-in scenario and its code. */
  readonly example?: string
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
   * Present if an edit removed actions that name a missing node or command. `of` is the resulting scenario, and `all`
   * holds the original actions. The next edit tries them again, because the user may be halfway through retyping a
   * name.
   */
  readonly leftOut?: { readonly of: Scenario; readonly all: readonly ScenarioAction[] }
}

export const useProtocolEditor = create<ProtocolEditorState>()(() => ({
  text: '',
  isDraftSaved: true,
  isFromOtherTab: false,
}))
