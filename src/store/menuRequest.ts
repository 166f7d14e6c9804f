import { create } from 'zustand'
import type { MessageId } from '../engine/kernel/instruction.ts'
import type { Address } from '../engine/kernel/role.ts'

/**
 * A menu that the "Try it" pane opens for the user. With `nodes`, the menu opens on the first node that the figure
 * shows.
 */
export type RequestToOpenMenu = {
  /** Tells the user what to do next. It appears at the top of the menu. */
  readonly instruction: string
} & ({ readonly message: MessageId } | { readonly nodes: readonly Address[] } | { readonly line: string })

/** The component that owns the menu opens it and clears the request. */
export const useRequestToOpenMenu = create<{ readonly request: RequestToOpenMenu | undefined }>()(() => ({
  request: undefined,
}))

export const sendRequestToOpenMenu = (request: RequestToOpenMenu | undefined): void =>
  useRequestToOpenMenu.setState({ request })
