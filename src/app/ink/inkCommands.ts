import { mainView } from '../../store/view.ts'
import { type AppCommand, defineCommands } from '../commands/appCommand.ts'
import { inkEdits, toggleBoard, toggleInkTool, useInkTools } from './inkTools.ts'

const isPresenting = () => mainView.getState().presenting
const hasTool = () => useInkTools.getState().tool !== undefined

export const inkCommands: readonly AppCommand[] = defineCommands('ink', {
  pen: {
    title: 'Turn the pen on or off',
    keys: ['i'],
    keywords: 'draw ink annotate',
    run: () => toggleInkTool('pen'),
    enabled: isPresenting,
  },
  pointer: {
    title: 'Turn the pointer on or off',
    keys: ['l'],
    keywords: 'laser',
    run: () => toggleInkTool('pointer'),
    enabled: isPresenting,
  },
  board: {
    title: 'Show or hide the blank board',
    keys: ['o'],
    keywords: 'draw whiteboard',
    run: toggleBoard,
    enabled: isPresenting,
  },
  'undo-ink': {
    title: 'Undo the last stroke',
    keys: ['Mod+z'],
    repeats: true,
    run: () => inkEdits.undo?.(),
    enabled: hasTool,
  },
  'clear-ink': {
    title: 'Clear the visible ink',
    keys: ['x'],
    keywords: 'erase',
    run: () => inkEdits.clear?.(),
    enabled: isPresenting,
  },
})
