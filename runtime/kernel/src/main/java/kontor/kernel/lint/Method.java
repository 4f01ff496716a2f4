package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;

/** A method with its class. */
record Method(MethodKey key, ClassModel owner, MethodModel model) {}
