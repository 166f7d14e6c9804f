// scripts/scenarioTextsPlugin.ts generates these modules from the files in public/scenarios. Both map the name of a
// built-in scenario to its texts.

declare module 'virtual:scenario-titles' {
  const titles: Readonly<Record<string, Omit<import('./lab.ts').BuiltInScenario, 'name' | 'group'>>>
  export default titles
}

declare module 'virtual:lessons/*' {
  const lessons: Readonly<Record<string, import('./lesson.ts').SerializableLesson>>
  export default lessons
}
