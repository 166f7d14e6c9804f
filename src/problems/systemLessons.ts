import type { FormDefinition } from './definition.ts'
import type { ScenarioDocument, SystemDefinition, SystemLesson } from './system.ts'
import { SYSTEM_LOADERS } from './systems.ts'

interface SystemLessonEntry {
  /** The ID of the topic whose system the lesson runs on. */
  readonly topic: string
  load(): Promise<SystemLesson>
}

/** The lessons that offer "Use my numbers", by the name of their built-in scenario and in the order of "Next". */
export const SYSTEM_LESSONS: Readonly<Record<string, SystemLessonEntry>> = {
  'chord-key-mapping': {
    topic: 'chord',
    load: async () => (await import('./chord/lessons/keyMappingLesson.ts')).keyMappingLesson,
  },
  'chord-fingers-80': {
    topic: 'chord',
    load: async () => (await import('./chord/lessons/fingerTableLesson.ts')).fingerTableLesson,
  },
  'chord-lookup-54': {
    topic: 'chord',
    load: async () => (await import('./chord/lessons/lookupLesson.ts')).lookupLesson,
  },
  'chord-join-50': { topic: 'chord', load: async () => (await import('./chord/lessons/joinLesson.ts')).joinLesson },
  'chord-join-50-fingers': {
    topic: 'chord',
    load: async () => (await import('./chord/lessons/joinFingersLesson.ts')).joinFingersLesson,
  },
  'chord-successor-lists': {
    topic: 'chord',
    load: async () => (await import('./chord/lessons/successorListLesson.ts')).successorListLesson,
  },
  'chord-replicas-15': {
    topic: 'chord',
    load: async () => (await import('./chord/lessons/replicationLesson.ts')).replicationLesson,
  },
  'mesos-two-frameworks': {
    topic: 'mesos',
    load: async () => (await import('./mesos/twoFrameworksLesson.ts')).twoFrameworksLesson,
  },
  'mapreduce-hdfs-blocks': { topic: 'hdfs', load: async () => (await import('./hdfs/blocksLesson.ts')).blocksLesson },
  'quorum-sliders': {
    topic: 'quorum',
    load: async () => (await import('./quorum/slidersLesson.ts')).quorumSlidersLesson,
  },
  'mapreduce-word-count': {
    topic: 'mapreduce',
    load: async () => (await import('./mapreduce/wordCountLesson.ts')).loadWordCountLesson(),
  },
}

/** Returns the form of the system together with the lesson's own fields. Its value is the lesson's scenario. */
export async function loadSystemLessonForm(entry: SystemLessonEntry): Promise<FormDefinition<ScenarioDocument>> {
  const name = Object.keys(SYSTEM_LESSONS).find((other) => SYSTEM_LESSONS[other] === entry) as string
  // Every run page imports this list, but only few need the form.
  const [{ createSystemLessonForm }, system, lesson] = await Promise.all([
    import('./systemLessonForm.ts'),
    SYSTEM_LOADERS[entry.topic]?.() as Promise<SystemDefinition>,
    entry.load(),
  ])
  return createSystemLessonForm(name, system, lesson)
}
