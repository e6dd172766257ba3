// The declarations of React import these modules, which Debian's node-react does not install.

declare module "csstype" {
  interface Properties<Length> {}
}

declare module "prop-types" {
  type InferProps<T> = any;
  type Requireable<T> = any;
  type ValidationMap<T> = any;
  type Validator<T> = any;
  const any: any, array: any, arrayOf: any, bool: any, element: any, exact: any, func: any, instanceOf: any;
  const node: any, number: any, object: any, objectOf: any, oneOf: any, oneOfType: any, shape: any, string: any;
}
