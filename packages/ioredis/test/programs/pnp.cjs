// The part of Yarn's Plug'n'Play that the hooks use, for one installed copy of the package `LIBRARY`.
// oxlint-disable no-underscore-dangle -- Yarn replaces the same function
const Module = require('node:module');

const name = process.env.LIBRARY;
const pnpapi = {
  getAllLocators: () => [{ name: 'other' }, { name }],
  getPackageInformation: (locator) => ({
    packageLocation: Module.createRequire(process.argv[1]).resolve(locator.name),
  }),
};
const load = Module._load;
Module._load = (request, ...rest) => (request === 'pnpapi' ? pnpapi : load(request, ...rest));
process.versions.pnp = '3';
