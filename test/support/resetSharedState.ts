// Test files in Node.js share their modules and run in no fixed order. Each file starts with the state of a new page.
import { vi } from 'vitest'
import { clockReading, useClock } from '../../src/store/clock/clockState.ts'
import { useDragStore } from '../../src/store/dragStore.ts'
import { useNotices } from '../../src/store/notices.ts'
import { usePlayer } from '../../src/store/player/player.ts'
import { mainSession } from '../../src/store/session/session.ts'
import { useSidebar } from '../../src/store/sidebar.ts'
import { mainView } from '../../src/store/view.ts'

mainSession.getState().cancelRecording()
for (const store of [mainSession, usePlayer, mainView, useSidebar, useNotices, useDragStore, useClock, clockReading])
  store.setState(store.getInitialState(), true)
vi.unstubAllGlobals()
vi.useRealTimers()
