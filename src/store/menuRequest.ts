import { create } from 'zustand'
import type { MessageId } from '../engine/kernel/instruction.ts'
import type { Address } from '../engine/kernel/role.ts'

/**
 * A request from the "Try it" list to open the menu of a message, a node or a line of code. With `nodes`, the menu
 * opens on the first of these nodes that is visible in the figure.
 */
export type RequestToOpenMenu = {
  /** Tells the user what to do next. It appears at the top of the menu. */
  readonly instruction: string
} & ({ readonly message: MessageId } | { readonly nodes: readonly Address[] } | { readonly line: string })

/** Holds the pending request to open a menu. The component that owns the menu opens it and then clears the request. */
export const usePendingRequestToOpenMenu = create<{ readonly request: RequestToOpenMenu | undefined }>()(() => ({
  request: undefined,
}))

export const sendRequestToOpenMenu = (request: RequestToOpenMenu | undefined): void =>
  usePendingRequestToOpenMenu.setState({ request })
