import { create } from 'zustand'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'

export const useGrading = create<{ readonly assignment?: LectureDocument }>(() => ({}))
