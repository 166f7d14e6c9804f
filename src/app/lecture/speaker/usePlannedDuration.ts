import { create } from 'zustand'
import { createJSONStorage, persist } from 'zustand/middleware'

/** The planned length of the lecture in minutes. It is stored for this window only. */
export const usePlannedDuration = create<{ readonly minutes: number }>()(
  persist(() => ({ minutes: 90 }), {
    name: 'clusterscope.planned',
    storage: createJSONStorage(() => sessionStorage),
  }),
)
