import { create } from 'zustand'

export type InkTool = 'pen' | 'pointer'

interface InkToolState {
  /** Without a tool, clicks and drags reach the figure. */
  readonly tool: InkTool | undefined
  readonly isBoardOpen: boolean
}

export const useInkTools = create<InkToolState>()(() => ({ tool: undefined, isBoardOpen: false }))

/** The edits of the ink on screen. The ink layer sets them, because its code is loaded on demand. */
export const inkEdits: { undo?: () => void; clear?: () => void } = {}

export const closeInkTools = (): void => useInkTools.setState({ tool: undefined, isBoardOpen: false })

export const selectInkTool = (tool: InkTool): void => useInkTools.setState({ tool })

export const toggleInkTool = (tool: InkTool): void =>
  useInkTools.getState().tool === tool ? closeInkTools() : selectInkTool(tool)

export const toggleBoard = (): void =>
  useInkTools.setState(({ isBoardOpen }) => ({ tool: 'pen', isBoardOpen: !isBoardOpen }))
