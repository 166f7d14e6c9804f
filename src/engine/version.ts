import packageJson from '../../package.json' with { type: 'json' }

/** The version of the app, the command line and the library, such as `1.0.0`. */
export const APP_VERSION: string = packageJson.version

/** The name of this version's downloads, without the extension. */
export const RELEASE_NAME = `clusterscope-${APP_VERSION}`
